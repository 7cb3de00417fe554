package dev.rollcall.client;

import dev.rollcall.client.internal.keepalive.LeaseKeeper;
import dev.rollcall.client.internal.keepalive.LeaseListener;
import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.GrantLeaseResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResponseHeader;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.v1.RevokeLeaseResponse;
import dev.rollcall.wire.InstanceRules;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Grants leases that many instances can share ({@link RegistryClient#registerUnder}), for agents
 * and scripts. A program that registers itself uses {@link RegistryClient#register} instead.
 * Returned by {@link RegistryClient#leases}; thread-safe.
 */
public final class Leases {
  /**
   * The shortest allowed TTL. The client assumes it until the first renewal returns the lease's
   * actual TTL.
   */
  private static final Duration TTL_UNKNOWN = Duration.ofMillis(InstanceRules.TTL_MILLIS_MIN);

  private final Wiring wiring;

  /**
   * The parts of the client that leases need.
   *
   * @param losses runs listeners for lost leases
   */
  record Wiring(
      EventLoop loop,
      Executor losses,
      LeaseKeeper keeper,
      BlockingCaller caller,
      String namespace,
      Duration timeout) {}

  Leases(Wiring wiring) {
    this.wiring = wiring;
  }

  /**
   * Grants a lease for instances of the client's namespace. The client does not renew it yet.
   * Blocks, for the call timeout at most. When the outcome is unknown, an unused lease may remain
   * until its TTL ends.
   *
   * @param ttl 1 s to 24 h
   */
  public GrantedLease grant(Duration ttl) {
    Rules.requireTtl(ttl);
    GrantLeaseRequest request =
        GrantLeaseRequest.newBuilder()
            .setNamespace(wiring.namespace())
            .setTtlMillis(ttl.toMillis())
            .build();
    GrantLeaseResponse granted =
        write(RegistrationGrpc.getGrantLeaseMethod(), request, GrantLeaseResponse::getHeader);
    return new GrantedLease(granted.getLeaseId(), Duration.ofMillis(granted.getTtlMillis()));
  }

  /**
   * Revokes a lease and removes the instances and keys under it. Blocks, for the call timeout at
   * most.
   *
   * @return the number of removed instances
   * @throws RegistryException.NotFound when the lease does not exist, for example because an
   *     earlier call has revoked it
   */
  public int revoke(long leaseId) {
    return wiring.caller().call(revocation(leaseId, wiring.timeout())).getInstances();
  }

  /** Creates the request that revokes a lease. */
  static UnaryCall<RevokeLeaseRequest, RevokeLeaseResponse> revocation(
      long leaseId, Duration timeout) {
    return UnaryCall.write(
        RegistrationGrpc.getRevokeLeaseMethod(),
        RevokeLeaseRequest.newBuilder().setLeaseId(leaseId).build(),
        RevokeLeaseResponse::getHeader,
        timeout);
  }

  /**
   * Starts to renew a lease. Does not block.
   *
   * @param lost runs once, on a thread of its own, when the registry no longer has the lease: it
   *     was revoked, expired or never existed, or the registry was restored from a backup. Not
   *     called while the registry is unreachable: the client continues to try, and without a quorum
   *     no lease expires
   */
  public KeptLease keep(long leaseId, Runnable lost) {
    EventLoop loop = wiring.loop();
    LeaseKeeper keeper = wiring.keeper();
    LeaseListener listener = new LossListener(() -> wiring.losses().execute(lost));
    loop.execute(() -> keeper.keep(leaseId, TTL_UNKNOWN, loop.nanoTime(), listener));
    return new KeptLease(leaseId, () -> loop.execute(() -> keeper.release(leaseId, listener)));
  }

  /** Returns the hosts, each of which has the leases of its instances. */
  public Hosts hosts() {
    return new Hosts(wiring.caller(), wiring.namespace(), wiring.timeout());
  }

  /** Runs the callback when the lease is lost, and ignores other events. */
  private record LossListener(Runnable onLoss) implements LeaseListener {
    @Override
    public void renewed(long assumedValidUntilNanos) {}

    @Override
    public void confirmationOverdue() {}

    @Override
    public void lost() {
      onLoss.run();
    }
  }

  private <Q, A> A write(
      MethodDescriptor<Q, A> method, Q request, Function<A, ResponseHeader> header) {
    return wiring.caller().call(UnaryCall.write(method, request, header, wiring.timeout()));
  }
}
