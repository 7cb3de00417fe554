package dev.rollcall.client;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A request to the registry failed. The nested classes tell whether the request was executed, and
 * what to do. Mistakes in using the client itself (a closed client, a negative timeout) are {@link
 * IllegalStateException} and {@link IllegalArgumentException} instead.
 */
public abstract sealed class RegistryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The effect of a failed request, as far as it is known. */
  public enum Executed {
    /** The request was not executed and will not be. */
    NO,
    /** The request may have been executed, or may still be. */
    UNKNOWN
  }

  private final Reason reason;

  private RegistryException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  /** The reason why the request failed. */
  public final Reason reason() {
    return reason;
  }

  /** Returns whether the request was executed. */
  public abstract Executed executed();

  /**
   * No node could execute the request in time: no node responded, there is no quorum, or all nodes
   * are overloaded. Not executed. Try again later; a read may use {@link Consistency#any()} or
   * {@link Consistency#maxLag} instead.
   */
  public static final class Unavailable extends RegistryException {
    private static final long serialVersionUID = 1L;

    /** Created by the client. */
    public Unavailable(Reason reason, String message, @Nullable Throwable cause) {
      super(reason, message, cause);
    }

    @Override
    public Executed executed() {
      return Executed.NO;
    }
  }

  /**
   * A write got no response in time: it may have been executed, or may still be. If the registry
   * refused a retry, {@link #getCause} is that refusal. It is safe to repeat a registration or
   * deregistration, because it has an incarnation. A repeated write of keys is executed as a new
   * write; make it safe with an expected revision or a comparison.
   */
  public static final class Indeterminate extends RegistryException {
    private static final long serialVersionUID = 1L;

    /** Created by the client. */
    public Indeterminate(String message, @Nullable Throwable cause) {
      super(Reason.OUTCOME_UNKNOWN, message, cause);
    }

    @Override
    public Executed executed() {
      return Executed.UNKNOWN;
    }
  }

  /**
   * The request refers to an instance, a key or another object that does not exist. Not executed;
   * repeating it will not help.
   */
  public static final class NotFound extends RegistryException {
    private static final long serialVersionUID = 1L;

    /** Created by the client. */
    public NotFound(Reason reason, String message, @Nullable Throwable cause) {
      super(reason, message, cause);
    }

    @Override
    public Executed executed() {
      return Executed.NO;
    }
  }

  /**
   * The registry refused the request for its {@link #reason()}. Not executed; repeating the same
   * request will not help.
   */
  public static final class Refused extends RegistryException {
    private static final long serialVersionUID = 1L;

    private final long incarnation;

    /**
     * Created by the client.
     *
     * @param incarnation with STALE_INCARNATION, the incarnation to exceed; otherwise 0
     */
    public Refused(Reason reason, String message, long incarnation, @Nullable Throwable cause) {
      super(reason, message, cause);
      this.incarnation = incarnation;
    }

    /**
     * With {@link Reason#STALE_INCARNATION}, the incarnation that a new registration must exceed.
     */
    public OptionalLong incarnation() {
      return incarnation > 0 ? OptionalLong.of(incarnation) : OptionalLong.empty();
    }

    @Override
    public Executed executed() {
      return Executed.NO;
    }
  }

  /**
   * The request breaks a rule, according to the client's own checks or the registry. Not executed;
   * correct the request.
   */
  public static final class InvalidRequest extends RegistryException {
    private static final long serialVersionUID = 1L;

    /** Created by the client. */
    public InvalidRequest(Reason reason, String message) {
      super(reason, message, null);
    }

    @Override
    public Executed executed() {
      return Executed.NO;
    }
  }

  /**
   * The response came from a different cluster than the client's first response did. If the request
   * was a write, the other cluster may have executed it. Correct the client's endpoints: they
   * contain nodes of different clusters.
   */
  public static final class WrongCluster extends RegistryException {
    private static final long serialVersionUID = 1L;

    /** Created by the client. */
    public WrongCluster(String message) {
      super(Reason.HISTORY_CHANGED, message, null);
    }

    @Override
    public Executed executed() {
      return Executed.UNKNOWN;
    }
  }
}
