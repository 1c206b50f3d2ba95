package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process that simulates hollow nodes. Closing kills it. */
public final class HollowNodes implements AutoCloseable {
  private static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(10);
  private static final int SMALL_MAX = 1_000;
  /** One process holds all pods. Pauses of its default collector would count towards pod startup times. */
  private static final List<String> LARGE_JVM = List.of("env", "KEELSON_HEAP=4g",
      "KEELSON_JAVA_OPTS=-XX:-UseSerialGC -XX:+UseG1GC -Xms4g -XX:TieredStopAtLevel=4");

  private final MemberProcess process;
  private final Path log;

  private HollowNodes(MemberProcess process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Returns when all nodes are registered. */
  public static HollowNodes start(Path program, int count, Path kubeconfig, Path under, Time time, String... flags)
      throws IOException, InterruptedException {
    var log = Files.createTempFile(under, "keelson-hollow-", ".log");
    var command = new ArrayList<>(count > SMALL_MAX ? LARGE_JVM : List.<String>of());
    command.addAll(
        List.of(program.toString(), "hollow", "--nodes=" + count, "--kubeconfig=" + kubeconfig, "--events=false"));
    command.addAll(List.of(flags));
    var process = MemberProcess.start(command, log, "all nodes are registered", time);
    var nodes = new HollowNodes(process, log);
    try {
      process.awaitReady(REGISTRATION_TIMEOUT);
      return nodes;
    } catch (IOException | InterruptedException failed) {
      process.kill();
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    process.kill();
    Files.deleteIfExists(log);
  }
}
