package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One running server. Its output goes to a file; the line that says it is ready is noticed as it is printed. */
final class MemberProcess {
  /** What etcd prints once a member serves clients; scripts wait for it. */
  private static final String READY_LINE = "ready to serve client requests";

  private static final Duration READY_MAX = Duration.ofSeconds(90);

  private final List<String> command;
  private final Process process;
  private final Path log;
  private final String readyLine;
  private final long startedNanos;
  private final CompletableFuture<Long> readyNanos = new CompletableFuture<>();

  private MemberProcess(List<String> command, Process process, Path log, String readyLine, long startedNanos) {
    this.command = command;
    this.process = process;
    this.log = log;
    this.readyLine = readyLine;
    this.startedNanos = startedNanos;
  }

  static MemberProcess start(List<String> command, Path log, Time time) throws IOException {
    return start(command, log, READY_LINE, time);
  }

  /** As the other, of a program that says in other words that it is ready. */
  static MemberProcess start(List<String> command, Path log, String readyLine, Time time) throws IOException {
    var startedNanos = time.monotonicNanos();
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    var member = new MemberProcess(command, process, log, readyLine, startedNanos);
    Thread.ofPlatform().daemon().name("log of " + process.pid()).start(() -> member.copyOutput(time));
    return member;
  }

  private void copyOutput(Time time) {
    try (var from = process.inputReader(); var to = Files.newBufferedWriter(log)) {
      for (var line = from.readLine(); line != null; line = from.readLine()) {
        if (line.contains(readyLine)) {
          readyNanos.complete(time.monotonicNanos());
        }
        to.write(line);
        to.newLine();
        to.flush();
      }
    } catch (IOException e) {
      readyNanos.completeExceptionally(e);
    }
    readyNanos.completeExceptionally(new IOException("end of output"));
  }

  /** How long it took from the start to the ready line. */
  Duration awaitReady() throws IOException, InterruptedException {
    return awaitReady(READY_MAX);
  }

  Duration awaitReady(Duration max) throws IOException, InterruptedException {
    try {
      return Duration.ofNanos(readyNanos.get(max.toSeconds(), TimeUnit.SECONDS) - startedNanos);
    } catch (ExecutionException e) {
      throw new IOException(command.getFirst() + " exited before it was ready; its output is in " + log, e);
    } catch (TimeoutException e) {
      throw new IOException(
          command.getFirst() + " was not ready after " + max.toSeconds() + " s; its output is in " + log, e);
    }
  }

  long pid() {
    return process.pid();
  }

  ProcReading usage() {
    return ProcReading.of(process.pid());
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Kills it, and runs the same command again. */
  MemberProcess restart(Time time) throws IOException {
    kill();
    return start(command, log, readyLine, time);
  }

  /** As {@code kill -9}. Data is never kept, and members that stop together would wait for each other for seconds. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }
}
