package dev.keelson.acceptance.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of three servers, set up as the released commits require. */
final class Servers implements AutoCloseable {
  private final List<Server> all;

  Servers(Path home) {
    int port = Ports.free();
    all = IntStream.rangeClosed(1, 3).mapToObj(number -> new Server(home, number, port)).toList();
  }

  Server get(int ordinal) {
    return all.get(ordinal);
  }

  String initialCluster() {
    return all.stream().map(Server::entry).collect(Collectors.joining(","));
  }

  void start(Path keelson) throws IOException {
    shareKeys();
    all.forEach(server -> server.start(keelson, initialCluster()));
    all.forEach(Server::awaitReady);
  }

  /** The releases have no join, so the operator gives all servers the same CA and service account key. */
  private void shareKeys() throws IOException {
    var first = TokenKeyFiles.in(all.getFirst().certDir());
    var made = Ran.of(new ProcessBuilder("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
        "ec_paramgen_curve:P-256", "-nodes", "-days", "3650", "-subj", "/CN=kubernetes", "-keyout", "ca.key", "-out",
        "ca.crt").directory(first.toFile()), Duration.ofMinutes(3), "openssl");
    assertEquals(0, made.exit(), made::toString);
    for (var other : all.subList(1, all.size())) {
      var directory = TokenKeyFiles.in(other.certDir());
      for (var file : List.of("ca.crt", "ca.key")) {
        Files.copy(first.resolve(file), directory.resolve(file));
      }
    }
  }

  void restart(int ordinal, Path keelson) {
    var server = all.get(ordinal);
    server.stop();
    server.start(keelson, initialCluster());
    server.awaitReady();
  }

  /** The servers behind the Service {@code kubernetes}, as a node learns them: from any server that responds. */
  List<Server> endpoints() throws InterruptedException {
    for (var asked : all) {
      try {
        var addresses = asked.ask("GET", "/api/v1/namespaces/default/endpoints/kubernetes", "").findValuesAsText("ip");
        return all.stream().filter(server -> addresses.contains(server.advertised())).toList();
      } catch (IOException _) {
        // This one is down.
      }
    }
    throw new AssertionError("no server responds");
  }

  String logs() {
    return all.stream().map(Server::log).collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    all.forEach(Server::close);
  }
}
