package dev.keelson.orchestrator.server.background;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.bootstrap.ServerEndpoints;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server among the endpoints of the Service {@code kubernetes}, from the moment it listens until it leaves.
 * The worker "server-endpoints" does both, so a renewal cannot follow the withdrawal. Any thread may call it.
 */
public final class Announcer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

  /** Outlasts an election in the store. Without a quorum, the entry expires by itself. */
  private static final Duration LEAVE_MAX = Duration.ofSeconds(3);

  private final CompletableFuture<ServerEndpoints> known = new CompletableFuture<>();
  private final CompletableFuture<Departure> left = new CompletableFuture<>();
  private final Worker worker =
      Workers.SYSTEM.named("server-endpoints").firstAfter(ServerEndpoints.ROUND).build(this::reconcile);
  private volatile boolean leaving;

  /** The result of {@link #leave}. */
  public enum Departure {
    /** Pods turn to other servers, as soon as their nodes have seen the change. */
    REPLACED,
    /** This server was no endpoint, or the only one. */
    ALONE,
    /** The store did not respond. */
    FAILED
  }

  /** Before {@link #start}. */
  public void use(ServerEndpoints endpoints) {
    known.complete(endpoints);
  }

  /** Call it once the server accepts connections. */
  public void start() {
    worker.post(this::reconcile); // as a message, the first round precedes even an immediate withdrawal
    worker.start();
  }

  /** For {@code /readyz}. */
  public boolean isStaying() {
    return !leaving;
  }

  /** Only after {@link #start}. Waits for a few seconds at most; may be repeated. */
  public Departure leave() {
    leaving = true;
    worker.post(this::withdraw);
    return left.completeOnTimeout(Departure.FAILED, LEAVE_MAX.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private void withdraw() {
    worker.cancel(); // drops the later rounds; a worker does not interrupt itself
    try {
      left.complete(known.join().leave() ? Departure.REPLACED : Departure.ALONE);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to remove this server from the endpoints of Service kubernetes", failed);
      left.complete(Departure.FAILED);
    }
  }

  private Next reconcile() {
    try {
      known.join().reconcile();
    } catch (RuntimeException failed) {
      LOG.warn("Failed to reconcile the endpoints of Service kubernetes; will retry", failed);
    }
    return Next.after(ServerEndpoints.ROUND);
  }

  @Override
  public void close() {
    var _ = leave();
  }
}
