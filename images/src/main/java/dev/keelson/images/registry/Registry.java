package dev.keelson.images.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.keelson.base.Product;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.ImageName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A read-only mirror for containerd. It serves loaded images, and a sample image only if the real one is unusable
 * or unreachable. For everything else it responds with 404, after which containerd asks the real registry.
 * Each request has a platform thread, because it reads files; the requests share only {@code reachability}.
 */
public final class Registry implements AutoCloseable {
  /** The registries that samples stand in for. Clients cannot make this program connect to any other host. */
  private static final Map<String, String> REAL_HOSTS = Map.of(ImageName.DOCKER_HUB, "registry-1.docker.io:443",
      "registry.k8s.io", "registry.k8s.io:443", "k8s.gcr.io", "k8s.gcr.io:443", "gcr.io", "gcr.io:443");

  private static final Duration REACHABILITY_LIFETIME = Duration.ofMinutes(1);

  /** Each node fetches three layers of an image at a time. A further connection is closed. */
  private static final int REQUESTS_MAX = 64;

  private static final Pattern ROUTE = Pattern.compile("/v2/(.+)/(manifests|blobs)/([^/]+)");
  private static final Pattern UPSTREAM = Pattern.compile("(?:^|&)ns=([^&]+)");

  private final HttpServer server;
  private final Semaphore permits = new Semaphore(REQUESTS_MAX);
  private final RegistryStorage loaded;
  private final RegistryStorage samples;
  private final Predicate<String> isReachable;
  private final Map<String, Probe> reachability = new ConcurrentHashMap<>();

  private record Probe(boolean succeeded, long nanos) {
    boolean isCurrent() {
      return SystemTime.CLOCK.secondsSince(nanos) < REACHABILITY_LIFETIME.toSeconds();
    }
  }

  private Registry(HttpServer server, Path loaded, Path samples, Predicate<String> isReachable) {
    this.server = server;
    this.loaded = new RegistryStorage(loaded);
    this.samples = new RegistryStorage(samples);
    this.isReachable = isReachable;
  }

  /**
   * Starts to serve two storages, which may change meanwhile and need not exist.
   *
   * @param loaded the storage of loaded images, whose repositories are named by {@link #loadedRepository}
   * @param isReachable whether this machine can connect to a HOST:PORT
   */
  public static Registry start(InetSocketAddress address, Path loaded, Path samples, Predicate<String> isReachable)
      throws IOException {
    var registry = new Registry(HttpServer.create(address, 0), loaded, samples, isReachable);
    registry.server.createContext("/", registry::serve);
    registry.server.setExecutor(registry::startRequest);
    registry.server.start();
    return registry;
  }

  /** Includes the registry's host, so that a loaded image does not hide the same name in another registry. */
  public static String loadedRepository(ImageName name) {
    return name.registry() + "/" + name.repository();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  private void startRequest(Runnable request) {
    if (!permits.tryAcquire()) {
      throw new RejectedExecutionException("too many requests");
    }
    Threads.startPlatform("registry", () -> {
      try {
        request.run();
      } finally {
        permits.release();
      }
    });
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var uri = exchange.getRequestURI();
      var route = ROUTE.matcher(uri.getPath());
      if (!exchange.getRequestMethod().matches("GET|HEAD")) {
        refuse(exchange, 405, "UNSUPPORTED", "this registry is read-only: use keelson images load");
      } else if (uri.getPath().matches("/v2/?")) {
        respond(exchange, 200, "{}");
      } else if (!route.matches()) {
        refuse(exchange, 404, "UNSUPPORTED", "this registry serves only manifests and blobs");
      } else if (route.group(2).equals("blobs")) {
        var blob = loaded.blob(route.group(3));
        send(exchange, blob.isPresent() ? blob : samples.blob(route.group(3)), "BLOB_UNKNOWN");
      } else {
        var upstream = UPSTREAM.matcher(Objects.toString(uri.getQuery(), ""));
        var registry = upstream.find() ? upstream.group(1) : ImageName.DOCKER_HUB;
        send(exchange, manifest(registry, route.group(1), route.group(3)), "MANIFEST_UNKNOWN");
      }
    }
  }

  private Optional<Blob> manifest(String registry, String repository, String reference) throws IOException {
    if (reference.startsWith("sha256:")) {
      var manifest = loaded.manifest(reference);
      return manifest.isPresent() ? manifest : samples.manifest(reference);
    }
    if (!ImageName.isValid(registry, repository, reference)) {
      return Optional.empty();
    }
    var name = new ImageName(registry, repository, reference);
    var manifest = loaded.manifest(loadedRepository(name), reference);
    return manifest.isPresent() ? manifest : samples.manifest(repository, reference).filter(_ -> needsSample(name));
  }

  private boolean needsSample(ImageName name) {
    var host = REAL_HOSTS.get(name.registry());
    return host != null && (UpstreamImages.isUnusable(name, Product.architecture()) || isDown(host));
  }

  private boolean isDown(String host) {
    var probe = reachability.compute(host, (_, last) -> last != null && last.isCurrent() ? last
        : new Probe(isReachable.test(host), SystemTime.CLOCK.monotonicNanos()));
    return !Objects.requireNonNull(probe).succeeded();
  }

  private static void send(HttpExchange exchange, Optional<Blob> found, String unknownCode) throws IOException {
    if (found.isEmpty()) {
      refuse(exchange, 404, unknownCode, "not in the registry of the local cluster");
      return;
    }
    var blob = found.get();
    exchange.getResponseHeaders().set("Docker-Content-Digest", blob.digest());
    if (sendHeaders(exchange, 200, blob.mediaType(), blob.size())) {
      Files.copy(blob.file(), exchange.getResponseBody());
    }
  }

  private static void refuse(HttpExchange exchange, int status, String code, String message) throws IOException {
    respond(exchange, status, "{\"errors\":[{\"code\":\"" + code + "\",\"message\":\"" + message + "\"}]}");
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    var body = json.getBytes(UTF_8);
    if (sendHeaders(exchange, status, "application/json", body.length)) {
      exchange.getResponseBody().write(body);
    }
  }

  /** Sends the headers, and returns whether a body must follow. */
  private static boolean sendHeaders(HttpExchange exchange, int status, String type, long length) throws IOException {
    var hasBody = length > 0 && !exchange.getRequestMethod().equals("HEAD");
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.getResponseHeaders().set("Content-Length", Long.toString(length));
    exchange.sendResponseHeaders(status, hasBody ? length : -1);
    return hasBody;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
