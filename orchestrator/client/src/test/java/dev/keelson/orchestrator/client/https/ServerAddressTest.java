package dev.keelson.orchestrator.client.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.serving.http.tls.KeyStores;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;

/** The name {@code localhost} gets a second address, and the server listens only on that. */
final class ServerAddressTest {
  private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.2");
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void a_server_is_reached_at_the_second_address_of_its_name() throws Exception {
    assertEquals(204, post(new ServingNames(List.of("localhost"), List.of())));
  }

  @Test
  void a_certificate_for_that_address_does_not_replace_one_for_the_name() {
    var refused = assertThrows(Unreachable.class, () -> post(new ServingNames(List.of("node"), List.of(SECOND))));
    assertInstanceOf(SSLException.class, refused.getCause());
  }

  private static int post(ServingNames certified) throws Exception {
    var identity = NodeCredentials.selfSigned(
        new Issuer(InstantSource.system(), new SecureRandom()), "api", certified, Duration.ofDays(1));
    var tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(identity.key(), identity.chain()),
        new TrustManager[] {KeyStores.trusting(identity.chain())}, null);
    try (var refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(FIRST, 0));
      var server = HttpsServer.create(new InetSocketAddress(SECOND, refusing.getLocalPort()), 0);
      server.setHttpsConfigurator(new HttpsConfigurator(tls));
      server.createContext("/", exchange -> {
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
      });
      server.start();
      var config = new Kubeconfig("https://localhost:" + refusing.getLocalPort(), tls, Optional.empty());
      var address = new ServerAddress(config.server(), _ -> List.of(FIRST, SECOND));
      try (var transport = new HttpsTransport(config, "test", LIMIT, LIMIT, address)) {
        return transport.send(new Transport.Request("POST", "/", "", new byte[0])).status();
      } finally {
        server.stop(0);
      }
    }
  }
}
