package dev.keelson.orchestrator.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.pki.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A server of webhooks, over HTTPS. It lets pass what is sent to {@code /yes}, and refuses what is sent to {@code /no};
 * {@code /slow} never comes to an end, {@code /broken} says something else; and at {@link #absent} nobody listens.
 * {@code /renaming} converts custom resources whose {@code spec.old} of v1 is {@code spec.new} in v2.
 */
public final class WebhookServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpsServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
  private final Socket reserved = new Socket();
  private final String authorities;

  /** Shows the certificate of the API server, which is for this machine. */
  public WebhookServer(LiveApi api) throws IOException, GeneralSecurityException {
    var own = api.keys().serving();
    authorities = Base64.getEncoder().encodeToString(
        Certificates.pem(api.keys().rootAuthorities()).getBytes(StandardCharsets.UTF_8));
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = HttpsServer.create(loopback, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
    reserved.bind(loopback);
  }

  private void answer(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    var review = (ObjectNode) JSON.readTree(exchange.getRequestBody());
    var request = review.path("request");
    requests.add(request);
    switch (path) {
      case "/slow" -> drip(exchange);
      case "/broken" -> reply(exchange, "<html>");
      case "/renaming" -> reply(exchange, renamed(review).toString());
      default -> {
        review.remove("request");
        var response = review.putObject("response").put("allowed", path.equals("/yes"));
        response.set("uid", request.path("uid"));
        reply(exchange, review.toString());
      }
    }
  }

  private static ObjectNode renamed(ObjectNode review) {
    var request = review.remove("request");
    var version = request.path("desiredAPIVersion").asText();
    var response = review.putObject("response").put("uid", request.path("uid").asText());
    response.putObject("result").put("status", "Success");
    var converted = response.putArray("convertedObjects");
    for (var object : request.path("objects")) {
      converted.add(object.<ObjectNode>deepCopy().put("apiVersion", version));
      if (converted.get(converted.size() - 1).path("spec") instanceof ObjectNode spec) {
        boolean isForward = version.endsWith("v2");
        Optional.ofNullable(spec.remove(isForward ? "old" : "new"))
            .ifPresent(value -> spec.set(isForward ? "new" : "old", value));
      }
    }
    return review;
  }

  private static void reply(HttpExchange exchange, String text) throws IOException {
    var body = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    try (var out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  /** A blank now and then keeps a socket's own timeout from ever passing. */
  private void drip(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    try (var out = exchange.getResponseBody()) {
      while (!closing.await(50, java.util.concurrent.TimeUnit.MILLISECONDS)) {
        out.write(' ');
        out.flush();
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  /** How a configuration names a path of this server, as YAML. */
  public String client(String path) {
    return "{url: 'https://127.0.0.1:" + server.getAddress().getPort() + path + "', caBundle: " + authorities + "}";
  }

  /** How a configuration names a server that is not there: the port is taken, and nobody listens. */
  public String absent() {
    return "{url: 'https://127.0.0.1:" + reserved.getLocalPort() + "/', caBundle: " + authorities + "}";
  }

  /** What was asked so far: the requests of AdmissionReviews, and of ConversionReviews. */
  public List<JsonNode> requests() {
    return requests;
  }

  @Override
  public void close() {
    closing.countDown();
    server.stop(0);
    threads.shutdownNow();
    try {
      reserved.close();
    } catch (IOException gone) {
      throw new java.io.UncheckedIOException(gone);
    }
  }
}
