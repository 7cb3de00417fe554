package dev.rollcall.spring.balance;

import dev.rollcall.client.balance.Outcome;
import dev.rollcall.client.balance.Target;
import dev.rollcall.spring.discovery.RollcallInstance;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** An instance that was chosen for a call. Reports the call to the balancer. */
final class CalledInstance implements ServiceInstance {
  /**
   * A call that is canceled after running for at least this long counts as a timeout of the
   * instance; earlier cancellations do not count.
   */
  private static final long TIMEOUT_MIN_NANOS = 1_000_000_000L;

  private static final long NOT_CALLED = 0;

  private final BalancedCall call;
  private final Target target;
  private final RollcallInstance instance;
  private final AtomicLong startNanos = new AtomicLong(NOT_CALLED);

  CalledInstance(BalancedCall call, Target target) {
    this.call = call;
    this.target = target;
    instance = RollcallInstance.of(target.choice().instance());
  }

  /** The call for which the instance was chosen. */
  BalancedCall call() {
    return call;
  }

  Target target() {
    return target;
  }

  /**
   * Records the beginning of a call. Applications may keep this object and use it for further
   * calls.
   */
  void begin() {
    if (startNanos.compareAndSet(NOT_CALLED, System.nanoTime() | 1)) {
      target.begin();
    }
  }

  /** Records the end of the call. Further reports for the same call are ignored. */
  void end(Outcome outcome) {
    long start = startNanos.getAndSet(NOT_CALLED);
    if (start != NOT_CALLED) {
      target.end(outcome, System.nanoTime() - start);
    }
  }

  /**
   * Records that the caller canceled the call.
   *
   * @param outcome outcome of a partial response; null without a response
   */
  void cancel(@Nullable Outcome outcome) {
    long start = startNanos.get();
    boolean isLate = start != NOT_CALLED && System.nanoTime() - start >= TIMEOUT_MIN_NANOS;
    end(outcome != null ? outcome : isLate ? Outcome.FAILED : Outcome.CANCELLED);
  }

  @Override
  public String getInstanceId() {
    return instance.getInstanceId();
  }

  @Override
  public String getServiceId() {
    return instance.getServiceId();
  }

  /**
   * Returns the host. IPv6 addresses are in brackets, because Spring copies the host into a URI.
   */
  @Override
  public String getHost() {
    String host = instance.getHost();
    return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  @Override
  public int getPort() {
    return instance.getPort();
  }

  @Override
  public boolean isSecure() {
    return instance.isSecure();
  }

  @Override
  public URI getUri() {
    return instance.getUri();
  }

  @Override
  public Map<String, String> getMetadata() {
    return instance.getMetadata();
  }

  @Override
  public String toString() {
    return instance.toString();
  }
}
