package dev.keelson.orchestrator.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A server of the group extra.example.com as others write them: it believes who is said to call if the certificate of
 * the caller is the front proxy's. It answers each path with one text, in which USER and GROUPS are the caller's.
 */
public final class ExtensionServer implements AutoCloseable {
  private final HttpsServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<String, String> pages;
  private final String authorities;

  /**
   * Serves for the service {@code extra} in {@code default}.
   *
   * @param directory for its keys
   */
  public ExtensionServer(LiveApi api, Path directory, Map<String, String> pages)
      throws IOException, GeneralSecurityException {
    this.pages = Map.copyOf(pages);
    var issuer = new Issuer(Clock.systemUTC(), new SecureRandom());
    var made = new PkiDirectory(TokenKeyFiles.in(directory), issuer, Clock.systemUTC())
        .ensure(KeyFlags.NONE, new ServingNames(List.of("extra.default.svc"), List.of()));
    var own = made.serving();
    authorities = Base64.getEncoder().encodeToString(
        Certificates.pem(made.rootAuthorities()).getBytes(StandardCharsets.UTF_8));
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    var known = KeyStore.getInstance("PKCS12");
    known.load(null, null);
    known.setCertificateEntry("front-proxy", api.keys().frontProxy().authorities().getFirst());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(known);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls) {
      @Override
      public void configure(HttpsParameters parameters) {
        var ssl = tls.getDefaultSSLParameters();
        ssl.setNeedClientAuth(true);
        parameters.setSSLParameters(ssl);
      }
    });
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    var caller = ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName();
    var page = pages.getOrDefault(exchange.getRequestURI().getPath(), "");
    boolean known = caller.equals("CN=front-proxy-client");
    var headers = exchange.getRequestHeaders();
    var body = page
        .replace("USER", String.join(",", headers.getOrDefault("X-Remote-User", List.of())))
        .replace("GROUPS", String.join(",", headers.getOrDefault("X-Remote-Group", List.of())))
        .getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(!known ? 401 : page.isEmpty() ? 404 : 200, body.length == 0 ? -1 : body.length);
    try (var out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** In base64, as {@code caBundle} has them. */
  public String authorities() {
    return authorities;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
