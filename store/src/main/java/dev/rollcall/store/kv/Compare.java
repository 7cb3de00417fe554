package dev.rollcall.store.kv;

import com.google.protobuf.ByteString;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import org.jspecify.annotations.Nullable;

/** A condition of a transaction: compares a property of a key with a given value. */
public record Compare(String key, Result result, Target target) {
  public Compare {
    KeyRules.requireKey(key);
  }

  /** The comparison operators. */
  public enum Result {
    /** Equal. */
    EQUAL,
    /** Not equal. */
    NOT_EQUAL,
    /** The property of the key is less than the given value. */
    LESS,
    /** The property of the key is greater than the given value. */
    GREATER
  }

  /** The compared property of the key, and the given value. */
  public sealed interface Target {
    /** A numeric property of the key; 0 if the key does not exist. */
    record Numeric(Property property, long value) implements Target {
      public Numeric {
        if (value < 0) {
          throw new InvalidRequest(
              Rule.OTHER, "the value to compare with must not be negative: " + value);
        }
      }
    }

    /** The value of the key, compared byte by byte. For a missing key, only NOT_EQUAL holds. */
    record Value(ByteString value) implements Target {
      public Value {
        KeyRules.requireStorable(value);
      }
    }
  }

  /** The numeric properties of a key. */
  public enum Property {
    /** The revision of the key's last change. */
    MOD_REVISION,
    /** The revision at which the key was created. */
    CREATE_REVISION,
    /** The number of changes since the key was created. */
    VERSION,
    /** The lease of the key; 0 for none. */
    LEASE_ID
  }

  /**
   * Returns whether the comparison holds.
   *
   * @param entry the key; null if it does not exist
   */
  boolean holds(@Nullable KeyEntry entry) {
    return switch (target) {
      case Target.Numeric(Property property, long value) ->
          holds(Long.compare(number(property, entry), value));
      case Target.Value(var value) ->
          entry == null
              ? result == Result.NOT_EQUAL
              : holds(ByteString.unsignedLexicographicalComparator().compare(entry.value(), value));
    };
  }

  private boolean holds(int order) {
    return switch (result) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case LESS -> order < 0;
      case GREATER -> order > 0;
    };
  }

  private static long number(Property property, @Nullable KeyEntry entry) {
    if (entry == null) {
      return 0;
    }
    return switch (property) {
      case MOD_REVISION -> entry.modRevision();
      case CREATE_REVISION -> entry.createRevision();
      case VERSION -> entry.version();
      case LEASE_ID -> entry.leaseId();
    };
  }
}
