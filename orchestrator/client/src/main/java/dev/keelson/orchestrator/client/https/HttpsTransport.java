package dev.keelson.orchestrator.client.https;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Sends requests to one server over a shared HTTP/2 connection. Thread-safe.
 *
 * <p>A machine without power does not close its connections, and waiting requests would never notice. So when nothing
 * has been received while a request waits, the connection is tested, and closed with all its requests if the test
 * fails. The worker "https-watchdog" does that, and is the only one to replace the client.
 */
public final class HttpsTransport implements Transport, AutoCloseable {
  /** The timeout for opening a connection, and for testing a silent one. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** The response timeout, longer than the server's own for any request except a watch. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(65);

  /** Stays below the server's limit of streams per connection, since watches need streams too. */
  private static final int IN_FLIGHT_MAX = 64;

  /** This plus {@link #CONNECT_TIMEOUT} must be shorter than the time for which a node may miss heartbeats. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

  /** Must be much shorter than the 28 s of a fencing lease, whose renewal may wait this long. */
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final Kubeconfig config;
  private final ServerAddress address;
  private final String program;
  private final Duration dialTimeout;
  private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);

  /** The number of requests that await a response, plus the responses still being read. */
  private final AtomicInteger pending = new AtomicInteger();

  private final ConnectGate gate = new ConnectGate(FIRST_RESPONSE_TIMEOUT);
  private final Worker watchdog;
  private volatile HttpClient client;
  private volatile boolean responded;
  private volatile boolean closed;

  /** @param program the User-Agent, which also becomes the field manager's name */
  public HttpsTransport(Kubeconfig config, String program) {
    this(config, program, IDLE_TIMEOUT);
  }

  HttpsTransport(Kubeconfig config, String program, Duration idleTimeout) {
    this(config, program, idleTimeout, CONNECT_TIMEOUT, new ServerAddress(config.server()));
  }

  HttpsTransport(Kubeconfig config, String program, Duration idleTimeout, Duration dialTimeout, ServerAddress address) {
    this.address = address;
    this.dialTimeout = dialTimeout;
    this.config = config;
    this.program = program;
    this.client = client(config);
    this.watchdog = Workers.SYSTEM.named("https-watchdog").firstAfter(idleTimeout)
        .repeat(idleTimeout, this::checkAlive);
  }

  /** Returns a transport with longer timeouts, for slow machines whose TLS handshakes or uploads need them. */
  public static HttpsTransport withLongTimeouts(Kubeconfig config, String program, Duration limit) {
    return new HttpsTransport(config, program, longer(IDLE_TIMEOUT, limit), longer(CONNECT_TIMEOUT, limit),
        new ServerAddress(config.server()));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private HttpClient client(Kubeconfig config) {
    return address.client(config.tls()).version(HttpClient.Version.HTTP_2)
        .connectTimeout(dialTimeout)
        .executor(Threads.executor("https")).build();
  }

  private void checkAlive() throws InterruptedException {
    // A busy server may have answered other requests during the test.
    if (pending.get() > 0 && !responded && !isAlive() && !responded) {
      var dead = client;
      client = client(config);
      dead.shutdownNow();
    }
    responded = false;
  }

  /** Whether the server responds at all, with any status. */
  private boolean isAlive() throws InterruptedException {
    var trial = HttpRequest.newBuilder(address.uri("/version")).timeout(dialTimeout).build();
    try {
      return client.send(trial, BodyHandlers.discarding()).statusCode() > 0;
    } catch (IOException silent) {
      return false;
    }
  }

  String url() {
    return config.server();
  }

  /** Whether a request waits for its response, or a watch is open. */
  boolean isBusy() {
    return pending.get() > 0;
  }

  /** Whether the server reaches its store in time. A refusal of the credentials does not count against the server. */
  CompletableFuture<Boolean> isReady(Duration limit) {
    return probe("/readyz", limit);
  }

  /** Whether the server is ready, ignoring that it may be about to shut down. */
  CompletableFuture<Boolean> isServing(Duration limit) {
    return probe("/readyz?exclude=shutdown", limit);
  }

  private CompletableFuture<Boolean> probe(String target, Duration limit) {
    var probe = request(new Request("GET", target, "", new byte[0])).timeout(limit).build();
    return client.sendAsync(probe, BodyHandlers.discarding())
        .handle((response, failure) -> failure == null && response.statusCode() < 500)
        .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public Response send(Request request) {
    try {
      inFlight.acquire();
      try {
        var response = exchange(() -> request(request).timeout(RESPONSE_TIMEOUT).build(), BodyHandlers.ofByteArray());
        return new Response(response.statusCode(), response.body());
      } finally {
        inFlight.release();
      }
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  @Override
  public StreamingResponse open(Request request) {
    try {
      var response = exchange(() -> request(request).build(), BodyHandlers.ofInputStream());
      return new StreamingResponse(response.statusCode(), new ObservedStream(response.body()));
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private <T> HttpResponse<T> exchange(Supplier<HttpRequest> request, BodyHandler<T> handler)
      throws InterruptedException {
    var used = client;
    pending.incrementAndGet();
    try {
      HttpResponse<T> response;
      try {
        var first = used;
        response = gate.pass(() -> first.send(request.get(), handler));
      } catch (IOException failed) {
        if (closed || !address.recover(failed, CONNECT_TIMEOUT)) {
          throw failed;
        }
        used = client; // the watchdog may have replaced it
        response = used.send(request.get(), handler);
      }
      responded = true;
      return response;
    } catch (IOException broken) {
      throw new Unreachable(config.server() + ": " + cause(used, broken), broken);
    } finally {
      pending.decrementAndGet();
    }
  }

  /** After {@link HttpClient#shutdownNow}, the JDK's message depends on which of its threads aborts the request. */
  private String cause(HttpClient used, IOException broken) {
    return closed || !used.equals(client) ? "request cancelled because the client closed the connection"
        : Causes.describeConnectionError(broken);
  }

  /** Records that data was received. */
  private final class ObservedStream extends FilterInputStream {
    private final AtomicBoolean open = new AtomicBoolean(true);

    ObservedStream(InputStream body) {
      super(body);
      pending.incrementAndGet();
    }

    @Override
    public int read() throws IOException {
      int next = super.read();
      responded = true;
      return next;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        int count = super.read(into, offset, length);
        responded = true;
        return count;
      } catch (IOException broken) {
        if (open.get()) {
          gate.disconnected();
        }
        throw broken;
      }
    }

    @Override
    public void close() throws IOException {
      if (open.compareAndSet(true, false)) {
        pending.decrementAndGet();
      }
      super.close();
    }
  }

  private HttpRequest.Builder request(Request request) {
    var builder = HttpRequest.newBuilder(address.uri(request.target()));
    config.token().ifPresent(token -> builder.header("authorization", "Bearer " + token));
    if (!request.contentType().isEmpty()) {
      builder.header("content-type", request.contentType());
    }
    return builder.header("accept", "application/json").header("user-agent", program)
        .method(request.method(), BodyPublishers.ofByteArray(request.body()));
  }

  private static Unreachable interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new Unreachable("interrupted", e);
  }

  @Override
  public void close() {
    closed = true;
    watchdog.cancel();
    client.shutdownNow();
  }
}
