package dev.rollcall.agent.http;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The names by which programs may address the agent. A web page can make a browser send requests to
 * this host, but only under a name of the public DNS. Thread-safe.
 */
public final class OwnNames {
  /** Addresses, names without a domain, and domains that the public DNS does not have. */
  private static final Pattern PRIVATE =
      Pattern.compile(
          "[0-9.]+|\\[?[0-9a-f.]*:[0-9a-f:.]+]?|[a-z0-9_-]+"
              + "|.+\\.(?:consul|internal|local|localhost|lan|home\\.arpa|test)");

  private final Supplier<? extends Collection<String>> others;

  /**
   * Accepts private names and some others.
   *
   * @param others returns the other names; called only for a name that is not private
   */
  public OwnNames(Supplier<? extends Collection<String>> others) {
    this.others = others;
  }

  /** Accepts private names only. */
  public static OwnNames privateOnly() {
    return new OwnNames(List::of);
  }

  /** Returns whether programs may use a name, which has no port. */
  boolean contains(String name) {
    String plain = plain(name);
    return PRIVATE.matcher(plain).matches()
        || others.get().stream().map(OwnNames::plain).anyMatch(plain::equals);
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }
}
