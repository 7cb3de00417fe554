package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;

/** One attempt of a transaction: either all operations take effect, or none. Not thread-safe. */
final class KvTransaction {
  private static final Set<String> WRITES =
      Set.of("set", "cas", "lock", "unlock", "delete", "delete-tree", "delete-cas");

  private final KvWrites writes;
  private final List<LongFunction<JsonObject>> results = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();
  private long resultBytes;

  /** An operation of a transaction. */
  sealed interface Operation {}

  /** An operation on keys. */
  record OnKey(String verb, String key, ByteString value, long flags, long index, String session)
      implements Operation {
    boolean isWrite() {
      return WRITES.contains(verb);
    }
  }

  /**
   * A read of the catalog, which was made before the attempt.
   *
   * @param kind {@code Node}, {@code Service} or {@code Check}
   * @param what names the object in an error message
   */
  record Lookup(String kind, String what, Optional<JsonElement> found) implements Operation {}

  /**
   * An operation that has failed.
   *
   * @param operation its index, from 0
   * @param orphan a key whose lock-delay has to be started, since the holder's session has ended
   */
  record Failure(int operation, String why, Optional<String> orphan) {}

  /** Thrown if operations fail; then none takes effect. */
  static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Failure> failures;

    Failed(List<Failure> failures) {
      super(failures.getFirst().why(), null, false, false);
      this.failures = failures;
    }

    List<Failure> failures() {
      return failures;
    }
  }

  KvTransaction(KvWrites writes) {
    this.writes = writes;
  }

  /**
   * Runs the operations in order. Like Consul, it continues after a failure, to report all.
   *
   * @return a function from the revision of the transaction to its results
   * @throws Failed if an operation fails
   */
  LongFunction<List<JsonObject>> run(List<Operation> operations) {
    for (int i = 0; i < operations.size(); i++) {
      switch (operations.get(i)) {
        case OnKey operation -> run(i, operation);
        case Lookup(String kind, String what, Optional<JsonElement> found) -> {
          found.ifPresent(json -> results.add(revision -> result(kind, json)));
          resultBytes += found.map(json -> json.toString().length()).orElse(0);
          require(found.isPresent(), i, "%s doesn't exist", what);
        }
      }
      KvJson.requireAnswerSize(resultBytes);
    }
    if (!failures.isEmpty()) {
      throw new Failed(failures);
    }
    return revision -> results.stream().map(result -> result.apply(revision)).toList();
  }

  private void run(int number, OnKey operation) {
    String key = operation.key();
    if (key.isEmpty() && !operation.verb().endsWith("-tree")) {
      failures.add(new Failure(number, "Must provide key", Optional.empty()));
      return;
    }
    if (operation.isWrite()) {
      write(number, operation);
    } else {
      read(number, operation);
    }
  }

  private void read(int number, OnKey operation) {
    String key = operation.key();
    if (operation.verb().equals("get-tree")) {
      writes.withPrefix(key).forEach(this::report);
      return;
    }
    Optional<KvItem> item = writes.find(key);
    switch (operation.verb()) {
      case "get" -> {
        require(item.isPresent(), number, "key \"%s\" doesn't exist", key);
        item.ifPresent(this::report);
      }
      case "get-or-empty" -> report(item.orElseGet(() -> KvItem.missing(key)));
      case "check-index" -> {
        boolean holds = item.filter(it -> it.modifyIndex() == operation.index()).isPresent();
        require(holds, number, "failed index check for key \"%s\"", key);
        reportWithoutValue(key);
      }
      case "check-session" -> {
        boolean holds = item.flatMap(KvItem::session).equals(Optional.of(operation.session()));
        require(holds, number, "failed session check for key \"%s\"", key);
        reportWithoutValue(key);
      }
      case "check-not-exists" -> require(item.isEmpty(), number, "key \"%s\" exists", key);
      default -> require(false, number, "unknown KV verb \"%s\"", operation.verb());
    }
  }

  private void write(int number, OnKey operation) {
    String key = operation.key();
    switch (operation.verb()) {
      case "set" -> writes.set(key, operation.value(), operation.flags());
      case "cas" -> {
        boolean isCurrent = writes.hasModifyIndex(key, operation.index());
        require(isCurrent, number, "failed to set key \"%s\", index is stale", key);
        if (isCurrent) {
          writes.set(key, operation.value(), operation.flags());
        }
      }
      case "lock" -> lock(number, operation);
      case "unlock" ->
          require(
              writes.unlock(key, operation.value(), operation.flags(), operation.session()),
              number,
              "failed to unlock key \"%s\", lock isn't held, or is held by another session",
              key);
      case "delete" -> writes.delete(key, OptionalLong.empty());
      case "delete-tree" -> writes.deletePrefix(key);
      case "delete-cas" ->
          require(
              writes.delete(key, OptionalLong.of(operation.index())),
              number,
              "failed to delete key \"%s\", index is stale",
              key);
      default -> throw new IllegalArgumentException("not a write: " + operation.verb());
    }
    reportWithoutValue(key); // a deleted key is not reported
  }

  private void lock(int number, OnKey operation) {
    String key = operation.key();
    switch (writes.lock(key, operation.value(), operation.flags(), operation.session())) {
      case HELD -> {}
      case REFUSED ->
          require(false, number, "failed to lock key \"%s\", lock is already held", key);
      case ORPHANED ->
          failures.add(
              new Failure(
                  number,
                  "failed to lock key \"%s\" due to lock delay".formatted(key),
                  Optional.of(key)));
      case NO_SESSION -> require(false, number, "%s", KvSession.invalid(operation.session()));
    }
  }

  private void reportWithoutValue(String key) {
    writes.find(key).map(KvItem::withoutValue).ifPresent(this::report);
  }

  private void report(KvItem item) {
    resultBytes += item.value().bytes();
    results.add(revision -> result("KV", item.withCommitRevision(revision).json()));
  }

  private static JsonObject result(String kind, JsonElement value) {
    var result = new JsonObject();
    result.add(kind, value);
    return result;
  }

  private void require(boolean condition, int number, String why, String subject) {
    if (!condition) {
      failures.add(new Failure(number, why.formatted(subject), Optional.empty()));
    }
  }
}
