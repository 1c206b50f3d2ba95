package dev.keelson.acceptance.compatibility;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code keelson server} on loopback whose data outlives its processes, and a client of it. */
final class Server implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path home;
  private final int number;
  private final int port;
  private final String clientUrl = "http://127.0.0.1:" + Ports.free();
  private final String peerUrl = "http://127.0.0.1:" + Ports.free();
  private @Nullable ServerProcess process;
  private volatile @Nullable HttpClient client;

  /** The servers of a cluster share {@code home}, which has their keys, and {@code port}. */
  Server(Path home, int number, int port) {
    this.home = home;
    this.number = number;
    this.port = port;
  }

  /** Its entry in {@code --initial-cluster}. */
  String entry() {
    return "m" + number + "=" + peerUrl;
  }

  /** Only a label in the endpoints of the Service {@code kubernetes}, which leave out loopback addresses. */
  String advertised() {
    return "192.0.2." + number;
  }

  private String host() {
    return "127.0.0." + number;
  }

  String peerUrl() {
    return peerUrl;
  }

  Path data() {
    return home.resolve("m" + number);
  }

  Path kubeconfig() {
    return home.resolve("m" + number + ".conf");
  }

  /** With flags that all releases have. The election timeout also gives requests time on a slow machine. */
  void start(Path keelson, String cluster) {
    process = ServerProcess.start(List.of(keelson.toString(), "server", "--name=m" + number,
        "--data-dir=" + data(), "--cert-dir=" + certDir(), "--write-kubeconfig=" + kubeconfig(),
        "--listen-client-urls=" + clientUrl, "--advertise-client-urls=" + clientUrl, "--listen-peer-urls=" + peerUrl,
        "--initial-advertise-peer-urls=" + peerUrl, "--initial-cluster=" + cluster, "--bind-address=" + host(),
        "--advertise-address=" + advertised(), "--secure-port=" + port, "--election-timeout=3000"),
        Map.of("KEELSON_HEAP", "448m"), home);
  }

  Path certDir() {
    return home.resolve("pki" + number);
  }

  /** The client keeps the credentials that the first release wrote. */
  void awaitReady() {
    assertTrue(requireNonNull(process).awaitReady(LIMIT), this::log);
    Await.until("/readyz succeeds", LIMIT, this::log, () -> {
      if (client == null) {
        client = HttpClient.newBuilder().sslContext(Kubeconfig.read(kubeconfig()).tls()).build();
      }
      return send("GET", "/readyz", "").statusCode() == 200;
    });
  }

  /** Kills the server, and returns the output of another program that must refuse to start on its data. */
  String refusalOf(Path keelson, String cluster) {
    kill();
    start(keelson, cluster);
    assertFalse(requireNonNull(process).awaitReady(LIMIT), this::log);
    assertEquals(1, process.awaitExit(LIMIT), this::log);
    return process.log();
  }

  /** Runs a command of that {@code keelson} as the server's administrator. */
  Ran administer(Path keelson, String... arguments) {
    return run(keelson, List.of(arguments), "--kubeconfig=" + kubeconfig());
  }

  private static Ran run(Path keelson, List<String> arguments, String... flags) {
    var command = new ProcessBuilder(keelson.toString());
    command.command().addAll(arguments);
    command.command().addAll(List.of(flags));
    command.environment().putAll(Program.SHORT_LIVED);
    return Ran.of(command, LIMIT.multipliedBy(2), "keelson " + arguments.getFirst());
  }

  Ran saveBackup(Path keelson, Path file, Path passphrase) {
    return run(keelson, List.of("backup", "save", file.toString()), "--data-dir=" + data(), "--cert-dir=" + certDir(),
        "--passphrase-file=" + passphrase);
  }

  void kill() {
    requireNonNull(process).kill();
  }

  void stop() {
    requireNonNull(process).askToStop();
    process.awaitExit(LIMIT);
  }

  private HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("https://" + host() + ":" + port + path)).timeout(LIMIT)
        .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body));
    return requireNonNull(client).send(request.build(), BodyHandlers.ofString());
  }

  /** Fails unless the request succeeds or has one of these codes. The body has single quotes for double ones. */
  JsonNode ask(String method, String path, String body, Integer... codes) throws IOException, InterruptedException {
    var response = send(method, path, body.replace('\'', '"'));
    assertTrue(response.statusCode() < 300 || List.of(codes).contains(response.statusCode()),
        () -> method + " " + path + " at " + host() + ": " + response.body());
    return JSON.readTree(response.body());
  }

  String log() {
    return "--- m" + number + "\n" + (process == null ? "" : process.tail());
  }

  @Override
  public void close() {
    if (process != null) {
      process.kill();
    }
    if (client != null) {
      client.shutdownNow();
    }
  }
}
