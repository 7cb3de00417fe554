package dev.rollcall.dns;

import dev.rollcall.dns.Directory.Client;
import dev.rollcall.dns.Directory.Instance;
import java.util.SplittableRandom;

/**
 * The position of an instance in an order: those in the client's availability zone come first, and
 * each group is in a weighted order (exponential keys). An instance with twice the weight is first
 * twice as often.
 */
record Rank(boolean isInOtherZone, double key) implements Comparable<Rank> {
  /** The rank of records that belong to no instance. */
  static final Rank NONE = new Rank(false, 0);

  /**
   * Returns the rank for a random number.
   *
   * @param random from 0 to 1
   */
  static Rank of(Instance instance, Client client, double random) {
    return new Rank(
        client.zone().isEmpty() || !client.zone().equals(instance.zone()),
        -Math.log(1 - random) / instance.weight());
  }

  /**
   * Returns a rank that is the same for each query of a client, on every name server, whichever
   * other instances there are (rendezvous hashing).
   */
  static Rank stable(Instance instance, Client client) {
    long endpoint = (long) instance.host().hashCode() << Integer.SIZE | instance.port();
    long seed = new SplittableRandom(client.id().hashCode()).nextLong() ^ endpoint;
    return of(instance, client, new SplittableRandom(seed).nextDouble());
  }

  @Override
  public int compareTo(Rank other) {
    return isInOtherZone == other.isInOtherZone
        ? Double.compare(key, other.key)
        : Boolean.compare(isInOtherZone, other.isInOtherZone);
  }
}
