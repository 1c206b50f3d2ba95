package dev.keelson.orchestrator.live;

import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests over HTTPS as anybody: an administrator who plays their parts, or nobody. */
public final class Callers implements AutoCloseable {
  private final int port;
  private final HttpClient administrator;
  private final HttpClient stranger;

  Callers(LiveApi api) throws IOException, GeneralSecurityException {
    this(api, api.address().getPort());
  }

  /** @param port of another server on this machine, which has the API server's certificate */
  public Callers(LiveApi api, int port) throws IOException, GeneralSecurityException {
    this.port = port;
    var form = CertificateSpec.client("kubernetes-admin", List.of("system:masters"), PkiLimits.LIFETIME);
    var issuer = new Issuer(InstantSource.system(), new SecureRandom());
    var identity = issuer.issue(api.keys().signer().orElseThrow(), form);
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", identity.key(), new char[0], identity.chain().toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    this.administrator = client(api.keys(), keys.getKeyManagers());
    this.stranger = client(api.keys(), new KeyManager[0]);
  }

  private static HttpClient client(ClusterKeys known, KeyManager[] own) throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("root", known.rootAuthorities().getFirst());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(own, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(context).version(HttpClient.Version.HTTP_1_1).build();
  }

  /**
   * The status of an answer; its body is not waited for.
   *
   * @param user and after spaces his groups; empty for nobody
   */
  public int status(String user, String method, String target, String body) throws IOException, InterruptedException {
    var uri = URI.create("https://127.0.0.1:" + port + target);
    var request = HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofString(body))
        .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
    var names = user.split(" ", -1);
    if (!user.isEmpty()) {
      request.header("Impersonate-User", names[0]);
    }
    for (int i = 1; i < names.length; i++) {
      request.header("Impersonate-Group", names[i]);
    }
    var answer = (user.isEmpty() ? stranger : administrator).send(request.build(), BodyHandlers.ofInputStream());
    try (InputStream rest = answer.body()) {
      if (!target.contains("watch=")) {
        rest.readAllBytes();
      }
    }
    return answer.statusCode();
  }

  /**
   * What the administrator is answered, as it comes.
   *
   * @param type of the body
   */
  public HttpResponse<InputStream> ask(String method, String target, String accept, String type, byte[] body)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + target))
        .method(method, BodyPublishers.ofByteArray(body)).header("Accept", accept).header("Content-Type", type);
    return administrator.send(request.build(), BodyHandlers.ofInputStream());
  }

  @Override
  public void close() {
    administrator.shutdownNow();
    stranger.shutdownNow();
  }
}
