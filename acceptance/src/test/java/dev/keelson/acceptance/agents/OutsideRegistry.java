package dev.keelson.acceptance.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Stands in, on loopback, for all registries of the internet, and behaves as they do: it wants a token from a second
 * host, and sends those who want a blob to a third. Repositories below {@code private/} need {@link #PASSWORD}.
 */
final class OutsideRegistry implements AutoCloseable {
  static final String USER = "owner";
  static final String PASSWORD = "sesame";

  private static final List<String> HOSTS =
      List.of("registry-1.docker.io", "registry.test", "tokens.test", "blobs.test");
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

  private final Identity identity = NodeCredentials.selfSigned(new Issuer(InstantSource.system(), new SecureRandom()),
      "outside", new ServingNames(HOSTS, List.of()), Duration.ofDays(1));
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, byte[]> manifests = new ConcurrentHashMap<>();
  private final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private final HttpsServer server;

  OutsideRegistry() throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", identity.key(), new char[0], identity.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  /** For {@code KEELSON_REGISTRIES}. */
  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** What a node has to trust, in PEM. */
  String authority() {
    return Certificates.pem(List.of(identity.chain().getLast()));
  }

  /** The host and path of each so far. */
  List<String> requests() {
    return List.copyOf(requests);
  }

  /** How many requests for a private repository came with an anonymous token. */
  int refusals() {
    return refusals.get();
  }

  /** An image with the tag {@code latest}, whose one layer is a tar with {@code busybox} in it. It prints its name. */
  void publish(String repository, byte[] layer) throws GeneralSecurityException {
    var architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
    var configuration = """
        {"architecture": "%s", "os": "linux", "config": {"Cmd": ["/busybox", "echo", "this is %s"]},
         "rootfs": {"type": "layers", "diff_ids": ["%s"]}}""".formatted(architecture, repository, digest(layer));
    var manifest = """
        {"schemaVersion": 2, "mediaType": "%s", "config": %s, "layers": [%s]}""".formatted(MANIFEST,
        blob("config.v1+json", configuration.getBytes(UTF_8)), blob("layer.v1.tar", layer)).getBytes(UTF_8);
    manifests.put("/v2/" + repository + "/manifests/latest", manifest);
    manifests.put("/v2/" + repository + "/manifests/" + digest(manifest), manifest);
  }

  /** Keeps it, and returns its descriptor. */
  private String blob(String type, byte[] content) throws GeneralSecurityException {
    var digest = digest(content);
    blobs.put("/" + digest, content);
    return """
        {"mediaType": "application/vnd.oci.image.%s", "digest": "%s", "size": %d}"""
        .formatted(type, digest, content.length);
  }

  private static String digest(byte[] content) throws GeneralSecurityException {
    return "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var host = header(exchange, "Host");
      var path = exchange.getRequestURI().getPath();
      requests.add(host + path);
      switch (host) {
        case "tokens.test" -> token(exchange);
        case "blobs.test" -> send(exchange, blobs.getOrDefault(path, new byte[0]));
        default -> repository(exchange, path);
      }
    }
  }

  /** Clients with a password try OAuth's POST first. */
  private static void token(HttpExchange exchange) throws IOException {
    if (!exchange.getRequestMethod().equals("GET")) {
      exchange.sendResponseHeaders(404, -1);
      return;
    }
    var owner = "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
    var token = header(exchange, "Authorization").equals(owner) ? USER : "anybody";
    send(exchange, ("{\"token\": \"" + token + "\"}").getBytes(UTF_8));
  }

  private void repository(HttpExchange exchange, String path) throws IOException {
    var shown = header(exchange, "Authorization");
    var manifest = manifests.get(path);
    var headers = exchange.getResponseHeaders();
    if (!shown.equals("Bearer " + USER) && (path.startsWith("/v2/private/") || !shown.equals("Bearer anybody"))) {
      headers.set("WWW-Authenticate", "Bearer realm=\"https://tokens.test/token\",service=\"outside\""
          + (shown.isEmpty() ? "" : ",error=\"insufficient_scope\""));
      if (!shown.isEmpty()) {
        refusals.incrementAndGet();
      }
      exchange.sendResponseHeaders(401, -1);
    } else if (path.contains("/blobs/")) {
      headers.set("Location", "https://blobs.test" + path.substring(path.lastIndexOf('/')));
      exchange.sendResponseHeaders(307, -1);
    } else if (manifest == null) {
      exchange.sendResponseHeaders(404, -1);
    } else {
      headers.set("Content-Type", MANIFEST);
      send(exchange, manifest);
    }
  }

  private static void send(HttpExchange exchange, byte[] body) throws IOException {
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
      exchange.sendResponseHeaders(200, -1);
    } else {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String header(HttpExchange exchange, String name) {
    return requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
