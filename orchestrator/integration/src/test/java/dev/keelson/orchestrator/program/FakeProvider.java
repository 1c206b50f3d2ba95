package dev.keelson.orchestrator.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** An OIDC issuer with one key, and webhooks at {@code /hook}, over HTTPS on loopback. */
final class FakeProvider implements AutoCloseable {
  final AtomicInteger keyFetches = new AtomicInteger();
  final List<JsonNode> reviews = new CopyOnWriteArrayList<>();
  /** HTTP statuses for the next calls of the webhook; then it responds with {@link #status}. */
  final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
  final Path authority;
  final Path kubeconfig;
  volatile String status = "{}";
  /** The Authorization header and the form of each request to the token endpoint, which responds with this token. */
  final List<String> tokenRequests = new CopyOnWriteArrayList<>();
  volatile String idToken = "";
  volatile boolean isDown;
  /** Completes when a request has arrived after {@link #hang}. */
  final CompletableFuture<Boolean> isHanging = new CompletableFuture<>();

  private final HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile ECKey key = newKey();
  private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

  FakeProvider(Path directory) throws Exception {
    var identity = NodeCredentials.selfSigned(new Issuer(InstantSource.system(), new SecureRandom()), "provider",
        new ServingNames(List.of(), List.of(InetAddress.getLoopbackAddress())), PkiLimits.LIFETIME);
    authority = Files.writeString(directory.resolve("idp.crt"), Certificates.pem(List.of(identity.chain().getLast())));
    kubeconfig = Files.writeString(directory.resolve("hook.conf"), """
        clusters: [{name: c, cluster: {server: "%s/hook", certificate-authority: idp.crt}}]
        contexts: [{name: c, context: {cluster: c}}]
        current-context: c
        """.formatted(url()));
    var tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(identity.key(), identity.chain()), null, null);
    https.setHttpsConfigurator(new HttpsConfigurator(tls));
    https.createContext("/", this::respond);
    https.start();
  }

  static ECKey newKey() throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
  }

  String url() {
    return "https://127.0.0.1:" + https.getAddress().getPort();
  }

  ECKey key() {
    return key;
  }

  void rotate() throws JOSEException {
    key = newKey();
  }

  /** Responds to nothing until {@link #resume}. */
  void hang() {
    resumed = new CompletableFuture<>();
  }

  void resume() {
    resumed.complete(true);
  }

  /** Valid claims, except for those that the YAML replaces. */
  Payload claims(String yaml) {
    var claims = (ObjectNode) Yaml.node("{iss: '" + url() + "', aud: k8s, sub: ada, exp: 9000000000}");
    return new Payload(claims.setAll((ObjectNode) Yaml.node("{" + yaml + "}")).toString());
  }

  String token(String yaml) throws JOSEException {
    return token(key, yaml);
  }

  String token(ECKey signer, String yaml) throws JOSEException {
    var token = new JWSObject(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signer.getKeyID()).build(), claims(yaml));
    token.sign(new ECDSASigner(signer));
    return token.serialize();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!resumed.isDone()) {
        isHanging.complete(true);
        resumed.join();
      }
      var body = switch (exchange.getRequestURI().getPath()) {
        case "/keys" -> {
          keyFetches.incrementAndGet();
          yield "{\"keys\": [{\"kty\": \"unknown\"}, " + key.toPublicJWK() + "]}";
        }
        case "/hook" -> {
          reviews.add(new ObjectMapper().readTree(exchange.getRequestBody()));
          yield Yaml.node("{status: " + status + "}").toString();
        }
        case "/groups" -> token("groups: [remote]");
        case "/token" -> {
          tokenRequests.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          yield "{\"id_token\": \"" + idToken + "\"}";
        }
        default -> Yaml.node("{issuer: '" + url() + "', jwks_uri: '" + url() + "/keys', authorization_endpoint: '"
            + url() + "/authorize', token_endpoint: '" + url() + "/token'}").toString();
      };
      exchange.sendResponseHeaders(isDown ? 404 : Objects.requireNonNullElse(failures.poll(), 200), 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    } catch (JOSEException failed) {
      throw new IOException(failed);
    }
  }

  @Override
  public void close() {
    resume();
    https.stop(0);
  }
}
