package dev.rollcall.chaos.outage;

/**
 * What a load process does next.
 *
 * @param millis the longest duration of the phase
 * @param amount open requests in a closed loop, requests a second in an open one
 */
record Order(Phase phase, long millis, double amount) {
  enum Phase {
    /** The clients that are not new register, and then renew their leases. */
    JOIN,
    /** All clients stop and disconnect. */
    LEAVE,
    /** All clients at once renew their lease, or register if they are new, and look up. */
    RETURN,
    /** The clients take turns to send registrations and lookups. */
    CLOSED_LOOP,
    /** Each client sends registrations and lookups on a schedule of its own. */
    OPEN_LOOP
  }

  static Order parse(String line) {
    String[] fields = line.split(" ", -1);
    return new Order(
        Phase.valueOf(fields[0]), Long.parseLong(fields[1]), Double.parseDouble(fields[2]));
  }

  String line() {
    return phase + " " + millis + " " + amount;
  }
}
