package dev.keelson.orchestrator.client.https;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to one of several servers of a cluster.
 *
 * <p>When a request fails, hangs or gets a server error, or when watches have been silent for a while, the server's
 * {@code /readyz} is checked. If it is not ready and another server is, the ring switches to that one and closes the
 * old connection, so that watches move too. This covers a killed process, a machine that drops packets, and a server
 * that has lost its quorum, and it causes no switching while the whole cluster is slow or down.
 *
 * <p>A server that shuts down is kept until it ends the connection. A switch interrupts the watches for a second or
 * two, and during exactly that time a node has to learn that pods must not be sent to this server any more.
 *
 * <p>A failed write is repeated on the new server only if it was never sent; otherwise the caller decides.
 *
 * <p>Thread-safe. Request threads and the worker "server-monitor" switch servers under the lock {@code checking}.
 */
public final class ServerRing implements Transport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerRing.class);

  /** The monitor's interval, and the wait for a server before others are tried. Longer than a Raft election. */
  private static final Duration PERIOD = Duration.ofSeconds(2);

  /** Periods without a response after which a connection that only has watches is checked. */
  private static final int QUIET_PERIODS_MAX = 3;

  /** The probe timeout when something else suggests that the server or the connection has failed. */
  private static final Duration SUSPECT_TIMEOUT = Duration.ofMillis(200);

  private final List<Kubeconfig> configured;
  private final LearnedServers learned;
  private final String program;
  private final Duration period;
  private final Worker monitor;

  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicBoolean responded = new AtomicBoolean();
  private final AtomicBoolean serverError = new AtomicBoolean();

  private final ReentrantLock checking = new ReentrantLock();
  private final AtomicInteger checks = new AtomicInteger();
  private final AtomicBoolean isCheckQueued = new AtomicBoolean();
  private final Runnable stopListening;
  private volatile HttpsTransport current;
  private volatile boolean closed;
  private int quietPeriods; // only the worker "server-monitor" uses it

  private ServerRing(List<Kubeconfig> configured, LearnedServers learned, String program, Duration period) {
    this.configured = configured.stream().map(each -> learned.replacement().map(each::withServer).orElse(each))
        .toList();
    this.learned = learned;
    this.program = program;
    this.period = period;
    this.monitor = Workers.SYSTEM.named("server-monitor").firstAfter(period).retryAfter(period).build(this::monitor);
    var preferred = servers().stream().filter(each -> learned.preferred().equals(Optional.of(each.server())));
    this.current = new HttpsTransport(preferred.findFirst().orElse(this.configured.getFirst()), program);
    this.stopListening = learned.onSuspicion(this::suspect);
  }

  /**
   * Reads the current contexts of these files, the preferred server first.
   *
   * @param program the field manager's name, such as {@code kubelet}
   * @throws IOException that names the file and the problem
   */
  public static ServerRing read(List<Path> kubeconfigs, String program) throws IOException {
    return read(kubeconfigs, new LearnedServers(), program);
  }

  /** Reads the files, and also uses the learned servers, which may change at any time. */
  public static ServerRing read(List<Path> kubeconfigs, LearnedServers learned, String program) throws IOException {
    var configs = new ArrayList<Kubeconfig>();
    for (var file : kubeconfigs) {
      configs.add(Kubeconfig.read(file));
    }
    return start(configs, learned, program, PERIOD);
  }

  /** Reads the servers from the files, but authenticates with the token. */
  public static ServerRing read(List<Path> kubeconfigs, LearnedServers learned, String program, String token)
      throws IOException {
    var configs = new ArrayList<Kubeconfig>();
    for (var file : kubeconfigs) {
      configs.add(Kubeconfig.read(file, token));
    }
    return start(configs, learned, program, PERIOD);
  }

  static ServerRing start(List<Kubeconfig> configured, LearnedServers learned, String program, Duration period) {
    var ring = new ServerRing(configured, learned, program, period);
    ring.monitor.start();
    return ring;
  }

  private List<Kubeconfig> servers() {
    var byUrl = new LinkedHashMap<String, Kubeconfig>();
    configured.forEach(config -> byUrl.putIfAbsent(config.server(), config));
    learned.urls().forEach(url -> byUrl.putIfAbsent(url, configured.getFirst().withServer(url)));
    return List.copyOf(byUrl.values());
  }

  @Override
  public Response send(Request request) {
    return withFailover(request, server -> server.send(request), Response::status);
  }

  @Override
  public StreamingResponse open(Request request) {
    return withFailover(request, server -> server.open(request), StreamingResponse::status);
  }

  private <T> T withFailover(Request request, Function<HttpsTransport, T> exchange, ToIntFunction<T> status) {
    var server = current;
    waiting.incrementAndGet();
    try {
      T response;
      try {
        response = exchange.apply(server);
      } catch (Unreachable failed) {
        boolean switched = !Thread.currentThread().isInterrupted() && failOverIfDown(server, period);
        if (!switched || !(request.method().equals("GET") || wasNeverSent(failed))) {
          throw failed;
        }
        response = exchange.apply(current);
      }
      (status.applyAsInt(response) < 500 ? responded : serverError).set(true);
      return response;
    } finally {
      waiting.decrementAndGet();
    }
  }

  private static boolean wasNeverSent(Unreachable failure) {
    return failure.getCause() instanceof ConnectException || failure.getCause() instanceof HttpConnectTimeoutException;
  }

  private Next monitor() {
    quietPeriods = responded.getAndSet(false) || !current.isBusy() ? 0 : quietPeriods + 1;
    if (serverError.getAndSet(false) || quietPeriods >= (waiting.get() > 0 ? 1 : QUIET_PERIODS_MAX)) {
      checkCurrent();
      quietPeriods = 0;
    }
    return Next.after(period);
  }

  /** The URL of the server in use. */
  public String url() {
    return current.url();
  }

  /** Returns whether the ring has switched. */
  boolean checkCurrent() {
    return failOverIfDown(current, period);
  }

  private void suspect(Predicate<String> url) {
    if (url.test(current.url()) && !isCheckQueued.getAndSet(true)) {
      Threads.start("server-check", this::recheck);
    }
  }

  /** Starts a new check, because a running one may have begun before the suspected failure. */
  private void recheck() {
    checking.lock();
    try {
      isCheckQueued.set(false);
      var _ = failOverIfDown(current, SUSPECT_TIMEOUT);
    } finally {
      checking.unlock();
    }
  }

  /** Returns whether another server is the current one now. Threads that fail together share one check. */
  private boolean failOverIfDown(HttpsTransport server, Duration timeout) {
    int checksBefore = checks.get();
    checking.lock();
    try {
      if (server.equals(current) && checks.get() == checksBefore && !closed) {
        findReplacement(server, timeout).ifPresent(this::switchTo);
        checks.incrementAndGet();
      }
      return !server.equals(current);
    } finally {
      checking.unlock();
    }
  }

  /** Returns the first other server that is ready, unless the current one still serves. */
  private Optional<HttpsTransport> findReplacement(HttpsTransport server, Duration timeout) {
    var configs = servers().stream().filter(config -> !config.server().equals(server.url())).toList();
    if (configs.isEmpty()) {
      return Optional.empty();
    }
    var own = server.isServing(period.multipliedBy(3));
    if (own.copy().completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).join()) {
      return Optional.empty();
    }
    var others = configs.stream().map(config -> new HttpsTransport(config, program)).toList();
    var first = new CompletableFuture<Optional<HttpsTransport>>();
    var _ = own.thenAccept(ready -> completeIf(ready, first, Optional.empty())); // it was only slow
    var _ = CompletableFuture.allOf(others.stream().map(other -> other.isReady(period.multipliedBy(2))
            .thenAccept(ready -> completeIf(ready, first, Optional.of(other)))).toArray(CompletableFuture<?>[]::new))
        .whenComplete((_, _) -> first.complete(Optional.empty()));
    var chosen = first.join();
    others.stream().filter(other -> !chosen.equals(Optional.of(other))).forEach(HttpsTransport::close);
    return chosen;
  }

  private static <T> void completeIf(boolean condition, CompletableFuture<T> future, T value) {
    if (condition) {
      future.complete(value);
    }
  }

  private void switchTo(HttpsTransport next) {
    var old = current;
    LOG.warn("API server {} is not available; switching to {}", old.url(), next.url());
    current = next;
    learned.prefer(next.url());
    old.close();
    learned.suspect(old.url()::equals); // a ring that only has watches would notice many seconds later
    if (closed) { // closed during the check
      next.close();
    }
  }

  @Override
  public void close() {
    closed = true;
    stopListening.run();
    monitor.cancel();
    current.close();
  }
}
