package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** An API server on a store in memory, started from flags. Its tokens are the names of its users: alice and bob. */
final class AuditedApi implements AutoCloseable {
  final HttpClient client;
  final Path log;

  private final ApiServer server;

  /** @param policy without apiVersion and kind */
  AuditedApi(Path directory, String policy, String... flags) throws IOException {
    this(directory, new MemoryStore(true), InstantSource.system(), policy, flags);
  }

  /** Servers of one cluster have the same directory and the same store. */
  AuditedApi(Path directory, MemoryStore store, InstantSource clock, String policy, String... flags)
      throws IOException {
    log = directory.resolve("log/audit.log");
    var words = new ArrayList<>(List.of(flags));
    words.addAll(List.of("--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--audit-log-path=" + log,
        "--audit-policy-file=" + Files.writeString(directory.resolve("policy.yaml"),
            "apiVersion: audit.k8s.io/v1\nkind: Policy\n" + policy),
        "--token-auth-file=" + Files.writeString(directory.resolve("tokens.csv"), """
            alice,alice,u1,system:masters
            bob,bob,u2
            """)));
    server = open(directory, store, clock, words);
    server.routes().complete();
    var kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
        clusters: [{name: c, cluster: {server: "https://127.0.0.1", certificate-authority: ca.crt}}]
        contexts: [{name: c, context: {cluster: c}}]
        current-context: c
        """);
    client = HttpClient.newBuilder().sslContext(Kubeconfig.read(kubeconfig, "alice").tls()).build();
  }

  /** Another process can take the port before the server opens it. */
  private static ApiServer open(Path directory, MemoryStore store, InstantSource clock, List<String> words)
      throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    while (true) {
      var flags = new ApiFlags();
      new CommandLine(flags).parseArgs(words.toArray(String[]::new));
      var keys = new PkiDirectory(TokenKeyFiles.in(directory), new Issuer(clock, new SecureRandom()), clock)
          .ensure(flags.keys(), ServingNames.ofApiServer("localhost", List.of(loopback)));
      try (var free = new ServerSocket(0, 1, loopback)) {
        flags.securePort = free.getLocalPort();
      }
      try {
        return ApiServer.open(store, flags.settings(List.of()), keys, clock, new SecureRandom());
      } catch (IOException refused) {
        if (!String.valueOf(refused.getMessage()).endsWith("address already in use")) {
          throw refused;
        }
      }
    }
  }

  ProgramRoutes routes() {
    return server.routes();
  }

  ClusterKeys keys() {
    return server.keys().get();
  }

  URI uri(String scheme, String target) {
    return URI.create(scheme + "://127.0.0.1:" + server.addresses().getFirst().getPort() + target);
  }

  /**
   * A request whose events have this audit ID.
   *
   * @param line the method and the target
   * @param body in YAML, or empty
   */
  HttpRequest.Builder request(String id, String user, String line, String body) {
    var words = line.split(" ", 2);
    return HttpRequest.newBuilder(uri("https", words[1])).header("Audit-ID", id)
        .header("Authorization", "Bearer " + user).header("User-Agent", "test")
        .header("Content-Type", words[0].equals("PATCH") ? "application/merge-patch+json" : "application/json")
        .method(words[0], HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : Yaml.node(body).toString()));
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  int send(String id, String user, String line, String body) throws IOException, InterruptedException {
    return send(request(id, user, line, body)).statusCode();
  }

  /** Those that the log has now. */
  List<JsonNode> events(String id) throws IOException {
    var text = Files.readString(log);
    var events = new ArrayList<JsonNode>();
    for (var line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      if (line.contains("\"auditID\":\"" + id + "\"")) {
        events.add(new ObjectMapper().readTree(line));
      }
    }
    return events;
  }

  /** Waits for the last event of a request, and returns it. */
  JsonNode awaitComplete(String id) throws IOException, InterruptedException {
    var patience = new Patience();
    while (events(id).stream().noneMatch(event -> event.path("stage").asText().equals("ResponseComplete"))) {
      assertTrue(patience.lasts(), id);
      Thread.sleep(20);
    }
    return events(id).getLast();
  }

  @Override
  public void close() {
    client.shutdownNow();
    server.close();
  }
}
