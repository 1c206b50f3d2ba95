package dev.keelson.api.etcd;

import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.LeadershipListener;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the first reason why the process must exit: a fatal error or this member's removal. Thread-safe. */
final class ExitCauses implements FaultHandler, LeadershipListener {
  private static final Logger LOG = LoggerFactory.getLogger(ExitCauses.class);

  static final String REMOVED = "the member has been permanently removed from the cluster";

  private final CompletableFuture<Exit> first = new CompletableFuture<>();

  sealed interface Exit {
    record Fault(String what, Throwable cause) implements Exit {
      String message() {
        return what + ": " + cause.getMessage();
      }
    }

    /** This member was removed from the cluster, which is not a failure. */
    record Expelled() implements Exit {}
  }

  @Override
  public void fault(String what, Throwable cause) {
    LOG.error("stopping this member after a fatal error: {}", what, cause);
    first.complete(new Exit.Fault(what, cause));
  }

  @Override
  public void removedFromCluster() {
    first.complete(new Exit.Expelled());
  }

  @Override
  public void elected(long term) {}

  @Override
  public void leadershipLost() {}

  /** Reports fatal errors to embedding programs that have no messages of their own for a member's exit. */
  void onFault(BiConsumer<String, Throwable> fault) {
    var _ = first.thenAccept(exit -> {
      switch (exit) {
        case Exit.Fault(String what, Throwable cause) -> fault.accept(what, cause);
        case Exit.Expelled _ -> fault.accept("this member was removed", new IllegalStateException(REMOVED));
      }
    });
  }

  /** Completes with the first reason to exit, for a start that would otherwise go on waiting. */
  CompletableFuture<IOException> asFailure() {
    return first.thenApply(exit -> switch (exit) {
      case Exit.Fault fault -> new IOException(fault.message(), fault.cause());
      case Exit.Expelled _ -> new IOException(REMOVED);
    });
  }

  /** Waits for the first reason to exit. */
  Exit await() {
    return first.join();
  }
}
