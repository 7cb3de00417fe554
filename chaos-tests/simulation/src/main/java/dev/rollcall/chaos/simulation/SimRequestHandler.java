package dev.rollcall.chaos.simulation;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.NodeRequestHandler;
import dev.rollcall.server.access.Authorizer;
import dev.rollcall.server.access.AuthorizingRequestHandler;
import dev.rollcall.server.access.RefusalLog;
import dev.rollcall.server.api.CallThreads;
import dev.rollcall.server.audit.AuditLog;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.overload.Backlog;
import dev.rollcall.server.overload.LoadShedder;
import dev.rollcall.server.request.RequestHandler;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Creates the product's request handlers of a node, as RegistryServer does. */
final class SimRequestHandler {
  /** The request rate limit of one caller per second, which is also the maximum burst. */
  static final int CALLER_REQUESTS = 500;

  private static final ServerConfig.Limits LIMITS =
      new ServerConfig.Limits(Integer.MAX_VALUE, CALLER_REQUESTS, 0, 0, 0);

  /** Runs tasks immediately, since there are no other threads. */
  private static final CallThreads SAME_THREAD =
      new CallThreads() {
        @Override
        public Executor executor() {
          return Runnable::run;
        }

        @Override
        public Optional<Executor> current() {
          return Optional.empty();
        }
      };

  private SimRequestHandler() {}

  /** Returns the authorizer of a node. */
  static Authorizer authorizer(SimProcess process, Clock clock) {
    var replicated =
        new Clock() {
          @Override
          public long nanoTime() {
            return clock.nanoTime();
          }

          @Override
          public long wallMillis() {
            return process.registry().commonMillis();
          }
        };
    return new Authorizer(
        process.store()::access, replicated, new RefusalLog(clock, audit(clock)), false);
  }

  /** Returns the handler of all client requests to a node. */
  static RequestHandler of(SimProcess process, Clock clock, Authorizer authorizer) {
    return new AuthorizingRequestHandler(
        new NodeRequestHandler(
            new NodeRequestHandler.Parts(
                process.registry(),
                process.store(),
                process.streams().pump(),
                SAME_THREAD,
                LIMITS,
                new LoadShedder(clock, new Backlog(clock)),
                clock,
                audit(clock))),
        authorizer);
  }

  private static AuditLog audit(Clock clock) {
    return AuditLog.open(Optional.empty(), clock);
  }
}
