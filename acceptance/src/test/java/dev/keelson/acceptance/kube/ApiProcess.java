package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** An API server on loopback: with a member of the store in its process, or on a store that runs elsewhere. */
public final class ApiProcess implements AutoCloseable {
  /** A user that may do everything, and one that may do nothing yet. */
  public static final String TOKENS = "master,admin,1,system:masters\nguest,guest,2\n";

  private static final Duration READY_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_LIMIT = Duration.ofMinutes(3);

  /** The smallest default of bin/keelson: what is bounded must not depend on the machine. */
  private static final String HEAP = "448m";

  private final Path home;
  private final Path keys;
  private final List<String> command;
  private final Map<String, String> environment = new HashMap<>(Map.of("KEELSON_HEAP", HEAP));
  private final int port = Ports.free();
  private ServerProcess process;

  /** @param keys where they are; servers of one cluster share them */
  private ApiProcess(Path home, Path keys, List<String> store, Map<String, String> variables) throws IOException {
    environment.putAll(variables);
    this.home = home;
    this.keys = keys;
    Files.writeString(home.resolve("tokens.csv"), TOKENS);
    var words = new ArrayList<>(List.of(Program.keelson().toString()));
    words.addAll(store);
    words.addAll(List.of("--bind-address=127.0.0.1", "--secure-port=" + port,
        "--token-auth-file=" + home.resolve("tokens.csv"), "--cert-dir=" + keys,
        "--write-kubeconfig=" + kubeconfig()));
    this.command = List.copyOf(words);
    this.process = launch();
  }

  /** With a store of its own in the same process, and nobody who changes objects by himself. */
  public static ApiProcess start(String... flags) {
    return open(alone("-*", false, flags), Map.of());
  }

  /** As {@link #start}, with both of Java's compilers. */
  static ApiProcess startAsInstalled() {
    return open(alone("-*", false), Program.AS_INSTALLED);
  }

  /** As {@link #start}, for nodes whose agents are on this machine and are asked through the proxy. */
  static ApiProcess startForProxies() {
    return start("--proxy-to-loopback");
  }

  /** As {@link #start}, with all controllers and the scheduler. */
  static ApiProcess startWhole() {
    return open(alone("*", true), Map.of());
  }

  /** As {@link #startWhole}, but every file is one that the server has written. */
  static ApiProcess startFromNothing() {
    var home = home();
    return open(home, home.resolve("pki"), alone("*", true), Map.of());
  }

  private static Function<Path, List<String>> alone(String controllers, boolean scheduler, String... more) {
    int peer = Ports.free();
    var usual = Stream.of("--controllers=" + controllers, "--scheduler=" + scheduler);
    return home -> Stream.of(member(home, "m1", Ports.free(), peer, "m1=http://127.0.0.1:" + peer), usual,
        Stream.of(more)).flatMap(words -> words).toList();
  }

  /** One of several that run everything; it is ready when most of them are there. */
  static ApiProcess start(String name, int client, int peer, String cluster, Path keys, String... flags) {
    return open(home(), keys,
        home -> Stream.concat(member(home, name, client, peer, cluster), Stream.of(flags)).toList(), Map.of());
  }

  private static Stream<String> member(Path home, String name, int client, int peer, String cluster) {
    return Stream.of("server", "--name=" + name, "--data-dir=" + home.resolve("data"),
        "--listen-client-urls=http://127.0.0.1:" + client, "--advertise-client-urls=http://127.0.0.1:" + client,
        "--listen-peer-urls=http://127.0.0.1:" + peer, "--initial-advertise-peer-urls=http://127.0.0.1:" + peer,
        "--initial-cluster=" + cluster);
  }

  /** On a store that runs elsewhere. */
  static ApiProcess on(String storeUrl) {
    return open(_ -> List.of("apiserver", "--etcd-servers=" + storeUrl), Map.of());
  }

  private static ApiProcess open(Function<Path, List<String>> store, Map<String, String> variables) {
    var home = home();
    return open(home, TokenKeyFiles.in(home.resolve("pki")), store, variables);
  }

  private static ApiProcess open(
      Path home, Path keys, Function<Path, List<String>> store, Map<String, String> variables) {
    try {
      return new ApiProcess(home, keys, store.apply(home), variables);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Path home() {
    try {
      return Files.createTempDirectory("keelson-api-");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private ServerProcess launch() {
    var started = ServerProcess.start(command, environment, home);
    if (!started.awaitReady(READY_LIMIT)) {
      started.kill();
      throw new AssertionError("the API server is not ready:\n" + started.tail());
    }
    return started;
  }

  /** kill -9. */
  void kill() {
    process.kill();
  }

  /** A new process on the same data. */
  void restart() {
    process = launch();
  }

  /** kill -9, and a new process on the same data. */
  void killAndRestart() {
    kill();
    restart();
  }

  long pid() {
    return process.pid();
  }

  int port() {
    return port;
  }

  public String url() {
    return "https://127.0.0.1:" + port;
  }

  /** Where etcd's clients find the same objects. */
  String storeUrl() {
    var flag = command.stream().filter(word -> word.matches("--(listen-client-urls|etcd-servers)=.*")).findFirst();
    return flag.orElseThrow().replaceFirst("[^=]*=", "");
  }

  public Path authority() {
    return keys.resolve("ca.crt");
  }

  Path manifests() {
    return home.resolve("data/manifests");
  }

  public Path kubeconfig() {
    return home.resolve("admin.conf");
  }

  String log() {
    return process.tail();
  }

  /** All that it ever said. */
  String wholeLog() {
    return process.log();
  }

  @Override
  public void close() {
    process.askToStop();
    process.awaitExit(STOP_LIMIT);
    try (var files = Files.walk(home)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
