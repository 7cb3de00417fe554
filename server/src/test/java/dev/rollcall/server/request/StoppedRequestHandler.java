package dev.rollcall.server.request;

import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.fake.MemoryOrderedStore;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request handler like that of a stopping node: it returns an empty view, and refuses all other
 * requests.
 */
public class StoppedRequestHandler implements RequestHandler {
  private final ReadView view = new ReadView(RegistryStore.open(new MemoryOrderedStore()));

  @Override
  public CompletableFuture<Outcome> submit(Call call, Request request) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public CompletableFuture<List<Long>> renew(Call call, List<Long> leaseIds) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public void admitLookup() {}

  @Override
  public void admitCaller(Caller caller) {}

  @Override
  public CompletableFuture<FreshView> read(Call call, Consistency level) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public ReadView view(Caller caller) {
    return view;
  }

  @Override
  public CompletableFuture<Void> changed(
      Caller caller, Optional<ServiceKey> service, long revision) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public CompletableFuture<Void> changedInCatalog(
      Optional<ServiceKey> service, String foldedNamespace, long revision) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public CompletableFuture<Void> overdue(Call call) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public WatchRequests watch(Caller caller, WatchClient client) {
    throw refused();
  }

  @Override
  public CompletableFuture<PinnedRegistry> pin(Caller caller) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public CompletableFuture<Caller> permit(Call call, Need need) {
    return CompletableFuture.failedFuture(refused());
  }

  @Override
  public boolean permits(Caller caller, Need need) {
    return false;
  }

  @Override
  public CompletableFuture<Outcome> raiseFeatureLevel(Call call, long term, int level) {
    return CompletableFuture.failedFuture(refused());
  }

  private static Refused refused() {
    return new Refused(ErrorReason.NOT_READY, "stopping");
  }
}
