package dev.rollcall.store.command;

import java.util.function.ToIntFunction;

/**
 * The feature levels that a version of the software supports. A cluster has one feature level. A
 * new cluster begins with the highest level that all its initial members support. An operator
 * raises it once every member supports the new one ({@link Command.RaiseFeatureLevel}); it cannot
 * be lowered. Commands that need a higher level are refused. So each member can be downgraded to
 * the previous version until the level is raised; after that, the previous version refuses to
 * start, and explains why in one line.
 *
 * @param supported the highest supported level; all lower levels are supported too
 * @param levels returns the level that a command needs, 1 to {@code supported}
 */
public record Features(int supported, ToIntFunction<Command> levels) {
  /** The level of an empty state. */
  public static final int FIRST_LEVEL = 1;

  /** The level that adds access rules, and the name of the caller in each log entry. */
  public static final int ACCESS_LEVEL = 2;

  /**
   * The level at which the namespace determines whether a put of the same value creates a revision.
   */
  public static final int PUT_REVISION_BY_NAMESPACE_LEVEL = 3;

  /**
   * The level from which on a field of the command determines whether a put of the same value
   * creates a revision.
   */
  public static final int PUT_REVISION_BY_REQUEST_LEVEL = 4;

  /** The level from which on a token records when it was created, and whether by a login. */
  public static final int TOKEN_ORIGIN_LEVEL = 5;

  /**
   * The level that adds hosts and their checks, the founding of a cluster, keys of the sizes that
   * etcd and Consul allow, and leases whose id or long TTL a client chooses.
   */
  public static final int HOSTS_LEVEL = 6;

  /** The features of this version. */
  public static final Features CURRENT =
      new Features(HOSTS_LEVEL, command -> CommandRules.of(command).featureLevel());

  public Features {
    if (supported < FIRST_LEVEL) {
      throw new IllegalArgumentException("feature levels begin with 1, not " + supported);
    }
  }

  /** The level that a command needs. */
  public int needed(Command command) {
    return levels.applyAsInt(command);
  }

  /**
   * Checks that this version supports a level.
   *
   * @param what the object that needs the level, as the subject of a sentence
   * @throws UnknownFeatureLevel when this version does not support it
   */
  public void requireKnown(String what, int level) {
    if (level > supported) {
      throw new UnknownFeatureLevel(what, level, supported);
    }
  }
}
