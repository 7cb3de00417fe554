package dev.rollcall.chaos.xds;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Calls services at a steady rate. */
interface Caller extends AutoCloseable {
  Kind kind();

  /** Returns the names that it calls. */
  List<String> names();

  /** Returns its finished calls. */
  Stream<Call> calls();

  /** Returns its finished calls to a service that began at this time or later, the oldest first. */
  default List<Call> calls(String service, long sinceMillis) {
    return calls()
        .filter(call -> call.startMillis() >= sinceMillis && call.isTo(service))
        .sorted(Comparator.comparingLong(Call::startMillis))
        .toList();
  }

  /** Stops calling, and waits for the last responses. */
  void stop();

  @Override
  void close();
}
