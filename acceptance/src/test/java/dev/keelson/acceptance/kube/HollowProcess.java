package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Hollow nodes in a process of their own. */
final class HollowProcess implements AutoCloseable {
  private static final Duration READY_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_LIMIT = Duration.ofMinutes(3);

  private final ServerProcess process;

  private HollowProcess(ServerProcess process) {
    this.process = process;
  }

  /** Returns when all nodes are registered. */
  static HollowProcess start(Path kubeconfig, int nodes, String... flags) {
    return start(List.of(kubeconfig), nodes, flags);
  }

  /** Nodes that find another server when theirs is gone. */
  static HollowProcess start(List<Path> kubeconfigs, int nodes, String... flags) {
    var servers = kubeconfigs.stream().map(Path::toString).collect(Collectors.joining(","));
    var words = new ArrayList<>(List.of(
        Program.keelson().toString(), "hollow", "--nodes=" + nodes, "--kubeconfig=" + servers, "--seed=7"));
    words.addAll(List.of(flags));
    var process = ServerProcess.start(words, Map.of(), Path.of("").toAbsolutePath());
    try {
      Await.until("all nodes are registered", READY_LIMIT, process::tail,
          () -> process.log().contains("all nodes are registered"));
    } catch (AssertionError late) {
      process.kill();
      throw late;
    }
    return new HollowProcess(process);
  }

  String log() {
    return process.tail();
  }

  /** kill -9. */
  void kill() {
    process.kill();
  }

  @Override
  public void close() {
    process.askToStop();
    process.awaitExit(STOP_LIMIT);
  }
}
