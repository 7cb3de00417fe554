package dev.rollcall.chaos.outage;

/** The kinds of requests, in the order in which nodes prefer them. */
enum Kind {
  RENEWAL("renewals"),
  REGISTRATION("registrations"),
  LOOKUP("lookups");

  final String plural;

  Kind(String plural) {
    this.plural = plural;
  }
}
