package dev.keelson.orchestrator.client.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.DetachedSignature;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Against a server on loopback that has only {@code cluster-info} and {@code /version}. */
final class ClusterDiscoveryTest {
  private static final String SECRET = "0123456789abcdef";
  private static final String TOKEN = "abcdef." + SECRET;

  private final List<String> credentials = new CopyOnWriteArrayList<>();
  private final HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String url = "https://127.0.0.1:" + server.getAddress().getPort();
  private volatile int versionStatus = 200;
  private volatile int infoStatus = 200;
  private final AtomicInteger requestsUntilTlsFails = new AtomicInteger(Integer.MAX_VALUE);

  ClusterDiscoveryTest() throws IOException {}

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private Identity serve(String certifiedAddress) throws Exception {
    var identity = NodeCredentials.selfSigned(new Issuer(InstantSource.system(), new SecureRandom()), "api",
        new ServingNames(List.of(), List.of(InetAddress.ofLiteral(certifiedAddress))), Duration.ofDays(1));
    var tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(identity.key(), identity.chain()), null, null);
    var kubeconfig = "clusters: [{cluster: {certificate-authority-data: "
        + Base64.getEncoder().encodeToString(Certificates.pem(identity.chain()).getBytes(StandardCharsets.UTF_8))
        + "}}]";
    var info = new ObjectMapper().writeValueAsBytes(Map.of("data", Map.of(
        "kubeconfig", kubeconfig, "jws-kubeconfig-abcdef", DetachedSignature.of(kubeconfig, "abcdef", SECRET))));
    server.setHttpsConfigurator(new HttpsConfigurator(tls) {
      @Override
      public void configure(HttpsParameters parameters) {
        var chosen = tls.getDefaultSSLParameters();
        if (requestsUntilTlsFails.get() == 0) {
          chosen.setCipherSuites(new String[] {"TLS_DHE_DSS_WITH_AES_128_GCM_SHA256"}); // needs another type of key
        }
        parameters.setSSLParameters(chosen);
      }
    });
    server.createContext("/", exchange -> {
      requestsUntilTlsFails.decrementAndGet();
      credentials.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
      exchange.sendResponseHeaders(
          exchange.getRequestURI().getPath().equals("/version") ? versionStatus : infoStatus, 0);
      exchange.getResponseBody().write(info);
      exchange.close();
    });
    server.start();
    return identity;
  }

  private static UserError assertRefused(String part, String ticket, Duration clockAhead) {
    var error = assertThrows(UserError.class, () -> ClusterDiscovery.verify(
        JoinTicket.parse(ticket), InstantSource.offset(InstantSource.system(), clockAhead), Duration.ZERO));
    assertTrue(String.valueOf(error.getMessage()).contains(part), error.getMessage());
    return error;
  }

  @Test
  void one_server_is_enough_and_never_gets_the_key_of_a_server_token() throws Exception {
    var identity = serve("127.0.0.1");
    var ticket = JoinTicket.parse(TOKEN + "." + "k".repeat(32) + "@https://127.0.0.2:" + server.getAddress().getPort()
        + "," + url);
    var cluster = ClusterDiscovery.verify(ticket, InstantSource.system(), Duration.ZERO);
    assertEquals(new DiscoveredCluster(ticket.token(), url, identity.chain()), cluster);
    assertEquals(List.of("Bearer " + TOKEN), credentials);
  }

  @Test
  void each_mistake_has_its_own_sentence_and_sends_no_secret() throws Exception {
    serve("127.0.0.9");
    assertRefused("secret of the token abcdef is wrong", "abcdef.aaaaaaaaaaaaaaaa@" + url, Duration.ZERO);
    assertFalse(ClusterDiscovery.isUnanswered(
        assertRefused("expired or is unknown", "fedcba." + SECRET + "@" + url, Duration.ZERO)));
    assertRefused("ahead of the clock", TOKEN + "@" + url, Duration.ofHours(3));
    assertRefused("behind the clock", TOKEN + "@" + url, Duration.ofDays(-400));
    assertRefused("--tls-san=127.0.0.1", TOKEN + "@" + url, Duration.ZERO);
    assertTrue(ClusterDiscovery.isUnanswered(assertRefused(
        "no server answers", TOKEN + "@https://127.0.0.2:" + server.getAddress().getPort(), Duration.ZERO)));
    assertEquals(List.of(), credentials);
  }

  @Test
  void a_token_that_is_still_signed_may_have_expired() throws Exception {
    versionStatus = 401;
    serve("127.0.0.1");
    assertRefused("expired or is unknown", TOKEN + "@" + url, Duration.ZERO);
  }

  @Test
  void a_server_that_is_starting_says_nothing_about_the_token() throws Exception {
    serve("127.0.0.1");
    assertFalse(ClusterDiscovery.isUndecided(assertRefused("unknown", "fedcba." + SECRET + "@" + url, Duration.ZERO)));
    infoStatus = 403;
    assertTrue(ClusterDiscovery.isUndecided(assertRefused("any join token yet", TOKEN + "@" + url, Duration.ZERO)));
    infoStatus = 503;
    assertTrue(ClusterDiscovery.isUndecided(assertRefused("HTTP status 503", TOKEN + "@" + url, Duration.ZERO)));
  }

  @Test
  void an_aborted_handshake_is_not_blamed_on_the_certificate() throws Exception {
    requestsUntilTlsFails.set(1);
    serve("127.0.0.1");
    assertTrue(ClusterDiscovery.isUndecided(assertRefused("no server answers", TOKEN + "@" + url, Duration.ZERO)));
  }
}
