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

/** A server process. A thread copies its output to a file and detects the line that reports readiness. */
final class MemberProcess {
  /** The line that etcd prints once a member serves clients. */
  private static final String READY_LINE = "ready to serve client requests";

  private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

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

  /** Waits for the ready line, and returns the startup time. */
  Duration awaitReady() throws IOException, InterruptedException {
    return awaitReady(READY_TIMEOUT);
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

  /** Sends SIGKILL, because members that shut down together would wait for each other for seconds. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }
}
