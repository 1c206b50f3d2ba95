package dev.keelson.dist.training;

import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends an API server what kubectl would send, then waits until a hollow node runs the Deployment's pods. */
public final class ApiRequests {
  /** A training run has the lowest priority, so on a busy machine a request may wait for long. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String JSON = "application/json";
  private static final String POD = """
      {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}""";
  private static final String DEPLOYMENT = """
      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{"replicas":2,
       "selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
       "spec":{"containers":[{"name":"c","image":"i"}]}}}}""";

  private final HttpClient client;
  private final String server;
  private final String token;

  private ApiRequests(HttpClient client, String server, String token) {
    this.client = client;
    this.server = server;
    this.token = token;
  }

  /** Arguments: the server's URL, its CA certificate, and its token file, whose first token is used. */
  public static void main(String[] args) throws IOException, GeneralSecurityException, InterruptedException {
    try (var client = HttpClient.newBuilder().sslContext(trusting(Path.of(args[1]))).build()) {
      var requests = new ApiRequests(client, args[0], Files.readString(Path.of(args[2])).split(",", 2)[0]);
      requests.sendKubectlRequests();
      requests.awaitRunningPod();
    }
  }

  private void sendKubectlRequests() throws IOException, InterruptedException {
    get("/api", JSON);
    get("/apis", "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList");
    write("POST", PODS, JSON, POD);
    write("POST", "/apis/apps/v1/namespaces/default/deployments", JSON, DEPLOYMENT);
    get(PODS, "application/json;as=Table;v=v1;g=meta.k8s.io");
    write("PATCH", PODS + "/p", "application/strategic-merge-patch+json", """
        {"metadata":{"labels":{"a":"b"}}}""");
    write("PATCH", PODS + "/p?fieldManager=t", "application/apply-patch+yaml", """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","labels":{"c":"d"}}}""");
    get(PODS + "?watch=true&timeoutSeconds=1&resourceVersion=0", JSON);
    get("/api/v1/nodes", JSON);
    write("DELETE", PODS + "/p", JSON, "");
    get("/openapi/v3", JSON);
    get("/readyz", "*/*");
  }

  private void awaitRunningPod() throws IOException, InterruptedException {
    if (!Wait.atMost(TIMEOUT).every(POLL)
        .until(() -> get(PODS + "?fieldSelector=status.phase=Running", JSON).contains("Running"))) {
      throw new IOException("no pod runs after " + TIMEOUT.toMinutes() + " minutes");
    }
  }

  private String get(String path, String accept) throws IOException, InterruptedException {
    return client.send(request(path).header("Accept", accept).build(), BodyHandlers.ofString()).body();
  }

  /** Ignores the status: a refused request only makes the AOT cache less complete. */
  private void write(String method, String path, String type, String body) throws IOException, InterruptedException {
    client.send(request(path).header("Content-Type", type).method(method, BodyPublishers.ofString(body)).build(),
        BodyHandlers.discarding());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(server + path)).timeout(TIMEOUT)
        .header("Authorization", "Bearer " + token);
  }

  private static SSLContext trusting(Path caFile) throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (var file = Files.newInputStream(caFile)) {
      store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(file));
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
