package dev.keelson.agent.node.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.DetachedSignature;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against a server on loopback that has only what a joining node requests. */
final class JoiningTest {
  private static final String SECRET = "0123456789abcdef";
  private static final InstantSource CLOCK = InstantSource.system();

  private final HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String url = "https://127.0.0.1:" + server.getAddress().getPort();
  private final Identity serving = identity(CLOCK);
  private final AtomicInteger certificateRequests = new AtomicInteger();
  private volatile int refusals;
  private volatile int refusalStatus = 503;
  private volatile int credentialsStatus = 401;

  @TempDir
  private Path directory;

  JoiningTest() throws IOException {}

  private static Identity identity(InstantSource clock) {
    return NodeCredentials.selfSigned(new Issuer(clock, new SecureRandom()), "api",
        new ServingNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))), Duration.ofDays(1));
  }

  @BeforeEach
  void serve() throws Exception {
    var tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(serving.key(), serving.chain()), null, null);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    var chain = Base64.getEncoder().encodeToString(Certificates.pem(serving.chain()).getBytes(UTF_8));
    var kubeconfig = "clusters: [{cluster: {certificate-authority-data: " + chain + "}}]";
    server.createContext("/", exchange -> {
      var path = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("POST") && certificateRequests.incrementAndGet() <= refusals) {
        respond(exchange, refusalStatus, "{'kind': 'Status', 'message': 'no', 'code': " + refusalStatus
            + ", 'reason': '" + (refusalStatus == 403 ? "Forbidden" : "ServiceUnavailable") + "'}");
      } else if (path.contains("certificatesigningrequests")) {
        respond(exchange, 200, "{'metadata': {'name': 'csr'}, 'status': {'certificate': '" + chain + "'}}");
      } else if (path.endsWith("cluster-info")) {
        respond(exchange, 200, "{'data': {'kubeconfig': '" + kubeconfig + "', 'jws-kubeconfig-abcdef': '"
            + DetachedSignature.of(kubeconfig, "abcdef", SECRET) + "'}}");
      } else {
        respond(exchange, path.equals("/api") ? credentialsStatus : 200, "{}");
      }
    });
    server.start();
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private Membership membership() {
    return new Membership(directory, "n1", CLOCK);
  }

  private List<String> join() throws IOException, InterruptedException {
    var ticket = JoinTicket.parse("abcdef." + SECRET + "@" + url);
    return new Joining(membership(), CLOCK, Duration.ZERO).ensureMember(Optional.of(ticket));
  }

  private void storeFutureCertificate(String serverUrl) throws IOException {
    var early = identity(InstantSource.offset(CLOCK, Duration.ofDays(400)));
    Files.writeString(directory.resolve("server-0.kubeconfig"),
        new Kubeconfig(serverUrl, serving.chain(), "system:node:n1", early).yaml());
  }

  @Test
  void a_busy_server_is_asked_again() throws Exception {
    refusals = 5;
    assertEquals(List.of(), join());
    assertEquals(6, certificateRequests.get());
    assertEquals(1, membership().kubeconfigs().size());
  }

  @ParameterizedTest
  @CsvSource({"403, 1, get a new token", "503, 10, check that server"})
  void only_a_refusal_is_blamed_on_the_token(int status, int requests, String remedy) {
    refusals = Integer.MAX_VALUE;
    refusalStatus = status;
    var message = assertThrows(UserError.class, this::join).toString();
    assertTrue(message.contains(remedy), message);
    assertEquals(requests, certificateRequests.get());
  }

  @Test
  void a_future_certificate_that_the_server_rejects_ends_the_agent() throws Exception {
    storeFutureCertificate(url);
    var reason = new CompletableFuture<String>();
    try (var _ = MemberTransport.open(membership(), new LearnedServers(), CLOCK, reason::complete)) {
      var message = reason.get(2, TimeUnit.MINUTES);
      assertTrue(message.contains("not valid yet") && message.contains("keelson rejoin"), message);
    }
  }

  @ParameterizedTest
  @CsvSource({"401, 1", "200, 0"})
  void the_next_start_replaces_a_future_certificate_only_if_it_is_rejected(int status, int requests) throws Exception {
    credentialsStatus = status;
    storeFutureCertificate(url.replace("127.0.0.1", "localhost")); // a new address gets more time to respond
    assertEquals(List.of(), join());
    assertEquals(requests, certificateRequests.get());
  }
}
