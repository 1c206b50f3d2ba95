package dev.keelson.orchestrator.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Calls to a webhook server on loopback, and the verification of its certificate. */
final class HttpsCallerTlsTest {
  private static final Issuer ISSUER = new Issuer(InstantSource.system(), new SecureRandom());
  private static final JsonNode REVIEW = Yaml.node("{kind: AdmissionReview}");
  private static final String UNVERIFIED = "tls: failed to verify certificate: x509: ";

  /** Echoes the request, in chunks unless its path is {@code /sized}; responds to {@code /moved} with a redirect. */
  private static final class Server implements AutoCloseable {
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Identity identity;
    private final HttpsCaller caller;
    private HttpsServer https;

    Server(List<String> hosts, List<InetAddress> addresses) throws IOException, GeneralSecurityException {
      identity = identity(hosts, addresses);
      tls.init(KeyStores.presenting(identity.key(), identity.chain()), null, null);
      listen(0);
      var lookup = new FakeLookup();
      for (var name : List.of("s", "other")) {
        var metadata = "{'metadata':{'namespace':'ns','name':'" + name + "'},";
        lookup = lookup.with("", "services", metadata + "'spec':{'ports':[{'port':443}]}}")
            .with("", "endpoints", metadata + "'subsets':[{'addresses':[{'ip':'127.0.0.1'}],'ports':[{'port':"
                + https.getAddress().getPort() + "}]}]}");
      }
      caller = new HttpsCaller(lookup, new Random(1));
    }

    private void listen(int port) throws IOException {
      https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      https.setHttpsConfigurator(new HttpsConfigurator(tls));
      https.createContext("/", this::respond);
      https.start();
    }

    private void respond(HttpExchange exchange) throws IOException {
      try (exchange) {
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
            + exchange.getRequestHeaders().getFirst("Content-Type"));
        clientPorts.add(exchange.getRemoteAddress().getPort());
        var body = exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().add("Location", "/");
        var status = Map.of("/moved", 307, "/rejecting", 422).getOrDefault(exchange.getRequestURI().getPath(), 200);
        exchange.sendResponseHeaders(status, exchange.getRequestURI().getPath().equals("/sized") ? body.length : 0);
        exchange.getResponseBody().write(body);
      }
    }

    JsonNode callUrl(String path) throws CallFailed {
      return call("url: 'https://127.0.0.1:" + https.getAddress().getPort() + path + "'", caBundle(identity));
    }

    JsonNode callService(String caBundle) throws CallFailed {
      return call("service: {namespace: ns, name: s, path: /check}", caBundle);
    }

    private JsonNode call(String target, String caBundle) throws CallFailed {
      var client = WebhookClientConfig.of(Yaml.node("{" + target + ", caBundle: '" + caBundle + "'}"));
      return caller.call(client, REVIEW, Duration.ofMinutes(1));
    }

    @Override
    public void close() {
      https.stop(0);
    }
  }

  private static Identity identity(List<String> hosts, List<InetAddress> addresses) {
    return NodeCredentials.selfSigned(ISSUER, "webhook", new ServingNames(hosts, addresses), PkiLimits.LIFETIME);
  }

  private static String caBundle(Identity identity) {
    return Base64.getEncoder().encodeToString(Certificates.pem(List.of(identity.chain().getLast())).getBytes(UTF_8));
  }

  private static void assertFails(String ending, Executable call) {
    var message = String.valueOf(assertThrows(CallFailed.class, call).getMessage());
    assertTrue(message.endsWith(ending), message);
  }

  @Test
  void a_service_may_have_a_certificate_for_its_name_or_its_address() throws Exception {
    try (var named = new Server(List.of("s.ns.svc"), List.of());
        var wildcard = new Server(List.of("*.ns.svc"), List.of());
        var addressed = new Server(List.of(), List.of(InetAddress.getLoopbackAddress()))) {
      for (var server : List.of(named, wildcard, addressed)) {
        assertEquals(REVIEW, server.callService(caBundle(server.identity)));
        assertEquals(List.of("POST /check?timeout=60s application/json"), server.requests);
      }
    }
  }

  @Test
  void nothing_is_sent_to_a_server_with_a_certificate_for_another_name() throws Exception {
    try (var server = new Server(List.of("other.ns.svc"), List.of())) {
      assertFails(UNVERIFIED + "certificate is valid for other.ns.svc, not s.ns.svc",
          () -> server.callService(caBundle(server.identity)));
      assertFails(UNVERIFIED + "cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs",
          () -> server.callUrl("/"));
      assertEquals(List.of(), server.requests);
    }
  }

  @Test
  void nothing_is_sent_to_a_server_with_a_certificate_of_an_unknown_ca() throws Exception {
    try (var server = new Server(List.of("s.ns.svc"), List.of())) {
      assertFails(UNVERIFIED + "certificate signed by unknown authority",
          () -> server.callService(caBundle(identity(List.of("s.ns.svc"), List.of()))));
      assertThrows(CallFailed.class, () -> server.callService(""));
      assertEquals(List.of(), server.requests);
    }
  }

  @Test
  void a_webhook_that_cannot_read_the_review_has_rejected_it() throws Exception {
    try (var server = new Server(List.of(), List.of(InetAddress.getLoopbackAddress()))) {
      assertFails("status 422: the server rejected our request", () -> server.callUrl("/rejecting"));
    }
  }

  @Test
  void a_url_needs_no_path_and_a_redirect_is_not_followed() throws Exception {
    try (var server = new Server(List.of(), List.of(InetAddress.getLoopbackAddress()))) {
      assertEquals(REVIEW, server.callUrl(""));
      assertFails("the server responded with status 307", () -> server.callUrl("/moved"));
      assertEquals(List.of("POST /?timeout=60s application/json", "POST /moved?timeout=60s application/json"),
          server.requests);
    }
  }

  @Test
  void calls_share_a_connection_but_not_after_a_failure() throws Exception {
    try (var server = new Server(List.of(), List.of(InetAddress.getLoopbackAddress()))) {
      for (var path : List.of("/", "/sized", "/", "/sized")) {
        assertEquals(REVIEW, server.callUrl(path));
      }
      assertFails("status 307", () -> server.callUrl("/moved"));
      assertEquals(1, server.clientPorts.size());

      assertEquals(REVIEW, server.callUrl("/"));
      assertEquals(2, server.clientPorts.size());
    }
  }

  @Test
  void a_call_after_a_restart_of_the_webhook_succeeds() throws Exception {
    try (var server = new Server(List.of(), List.of(InetAddress.getLoopbackAddress()))) {
      server.callUrl("/");
      int port = server.https.getAddress().getPort();
      server.https.stop(0);
      server.listen(port);

      assertEquals(REVIEW, server.callUrl("/"));
      assertEquals(2, server.requests.size());
    }
  }

  @Test
  void an_open_connection_does_not_serve_a_webhook_that_would_refuse_its_certificate() throws Exception {
    try (var server = new Server(List.of("s.ns.svc"), List.of())) {
      server.callService(caBundle(server.identity));

      assertFails("unknown authority", () -> server.callService(caBundle(identity(List.of("s.ns.svc"), List.of()))));
      assertFails("not other.ns.svc",
          () -> server.call("service: {namespace: ns, name: other}", caBundle(server.identity)));
      assertFails("any IP SANs", () -> server.callUrl("/"));
      assertEquals(1, server.requests.size());
    }
  }
}
