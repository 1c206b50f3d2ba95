package dev.keelson.acceptance.kube;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code keelson server} on loopback with its own keys and ports, which is started with different flags. */
final class JoiningServer implements AutoCloseable {
  static final Duration LIMIT = Duration.ofMinutes(10);

  final int apiPort = Ports.free();
  final int peerPort = Ports.free();

  private final String clientUrl = "http://127.0.0.1:" + Ports.free();
  private final Path home;
  private final String name;
  private @Nullable ServerProcess process;

  JoiningServer(Path home, String name) {
    this.home = home;
    this.name = name;
  }

  Path data() {
    return home.resolve(name);
  }

  Path pki() {
    return data().resolve("pki");
  }

  String url() {
    return "https://127.0.0.1:" + apiPort;
  }

  String peerUrl() {
    return "https://127.0.0.1:" + peerPort;
  }

  /** Starts it with the flags that every start needs, and these. */
  JoiningServer start(String... flags) {
    var words = new ArrayList<>(List.of(Program.keelson().toString(), "server", "--data-dir=" + data(),
        "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--secure-port=" + apiPort,
        "--listen-client-urls=" + clientUrl, "--advertise-client-urls=" + clientUrl, "--scheduler=false",
        "--controllers=bootstrap-signer"));
    words.addAll(List.of(flags));
    process = ServerProcess.start(words, Map.of("KEELSON_HEAP", "448m"), home);
    return this;
  }

  /** Starts it with {@code --join}, its name and its peer port. */
  JoiningServer join(String ticket, String... flags) {
    var words = new ArrayList<>(List.of("--join=" + ticket, "--name=" + name, "--listen-peer-urls=" + peerUrl()));
    words.addAll(List.of(flags));
    return start(words.toArray(String[]::new));
  }

  void awaitReady() {
    assertTrue(process().awaitReady(LIMIT), () -> name + " is not ready:\n" + process().tail());
  }

  boolean isRunning() {
    return process().isAlive();
  }

  void awaitLog(String text) {
    Await.until(name + " logs " + text, LIMIT, process()::tail, () -> process().log().contains(text));
  }

  /** It exits without having served, and its last line has this text. */
  void assertRefused(String text) {
    assertFalse(process().awaitReady(LIMIT), process()::tail);
    assertExit(1, text);
  }

  void assertExit(int code, String text) {
    assertEquals(code, process().awaitExit(LIMIT), process()::tail);
    assertTrue(process().log().lines().toList().getLast().contains(text), process()::tail);
  }

  String log() {
    return process().log();
  }

  /** Runs {@code keelson token} with its administrator's kubeconfig, and returns the last line. */
  String token(String... flags) {
    var words = new ArrayList<>(List.of(Program.keelson().toString(), "token"));
    words.addAll(List.of(flags));
    var run = Command.run(words, Map.of("KUBECONFIG", pki().resolve("admin.conf").toString()), home, "");
    assertEquals(0, run.exit(), run.output());
    return run.output().lines().toList().getLast();
  }

  /** Runs Debian's etcdctl against its member until that succeeds. */
  String etcdctl(String... arguments) {
    var words = new ArrayList<>(List.of("etcdctl", "--endpoints=" + clientUrl, "--command-timeout=30s"));
    words.addAll(List.of(arguments));
    var runs = new ArrayList<Command>();
    Await.until(words.toString(), LIMIT, () -> runs.getLast().output(), () -> {
      runs.add(Command.run(words, Map.of("ETCDCTL_API", "3"), home, ""));
      return runs.getLast().exit() == 0 || runs.getLast().output().contains("member not found");
    });
    return runs.getLast().output();
  }

  /** Moves its data out of the way. */
  void wipe() throws IOException {
    Files.move(data(), Files.createTempDirectory(home, "wiped").resolve(name));
  }

  /** SIGTERM, after which its store is on disk. */
  void stop() {
    process().askToStop();
    process().awaitExit(LIMIT);
  }

  void kill() {
    process().kill();
  }

  private ServerProcess process() {
    return requireNonNull(process);
  }

  @Override
  public void close() {
    if (process != null) {
      process.kill();
    }
  }
}
