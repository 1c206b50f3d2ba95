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
 * The worker "server-endpoints" renews and withdraws the entry, so a renewal cannot follow the withdrawal. Thread-safe.
 */
public final class EndpointAnnouncer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EndpointAnnouncer.class);

  /** Outlasts an election in the store. Without a quorum, the entry expires by itself. */
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

  private final CompletableFuture<ServerEndpoints> serverEndpoints = new CompletableFuture<>();
  private final CompletableFuture<Departure> left = new CompletableFuture<>();
  private final Worker worker =
      Workers.SYSTEM.named("server-endpoints").firstAfter(ServerEndpoints.RENEW_INTERVAL).build(this::reconcile);
  private volatile boolean leaving;

  /** The result of {@link #leave}. */
  public enum Departure {
    /** Other servers remain. Pods switch to them once their nodes have seen the change. */
    REPLACED,
    /** This server was no endpoint, or the only one. */
    ALONE,
    /** The store did not respond. */
    FAILED
  }

  /** Sets the endpoints to maintain. Call it before {@link #start}. */
  public void use(ServerEndpoints endpoints) {
    serverEndpoints.complete(endpoints);
  }

  /** Call it once the server accepts connections. */
  public void start() {
    worker.post(this::reconcile); // as a message, the first round precedes even an immediate withdrawal
    worker.start();
  }

  /** Whether {@link #leave} has not been called yet; for {@code /readyz}. */
  public boolean isServing() {
    return !leaving;
  }

  /** Withdraws this server, waiting a few seconds at most. Call it after {@link #start}; it may be repeated. */
  public Departure leave() {
    leaving = true;
    worker.post(this::withdraw);
    return left.completeOnTimeout(Departure.FAILED, LEAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private void withdraw() {
    worker.cancel(); // drops the later rounds; a worker does not interrupt itself
    try {
      left.complete(serverEndpoints.join().leave() ? Departure.REPLACED : Departure.ALONE);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to remove this server from the endpoints of Service kubernetes", failed);
      left.complete(Departure.FAILED);
    }
  }

  private Next reconcile() {
    try {
      serverEndpoints.join().reconcile();
    } catch (RuntimeException failed) {
      LOG.warn("Failed to reconcile the endpoints of Service kubernetes; will retry", failed);
    }
    return Next.after(ServerEndpoints.RENEW_INTERVAL);
  }

  @Override
  public void close() {
    var _ = leave();
  }
}
