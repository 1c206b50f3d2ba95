package dev.keelson.agent.linux;

import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds and terminates processes of this machine. Nodes of a local cluster run the same programs with the same paths,
 * so a process counts only if it shares the caller's process and network namespaces.
 */
public final class MachineProcesses {
  private static final Path PROC = Path.of("/proc");
  private static final Duration POLL = Duration.ofMillis(20);
  /** A killed process exits at once, unless it waits for a disk. */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

  private MachineProcesses() {}

  /** Returns the other processes whose command line matches. */
  public static List<ProcessHandle> find(Predicate<List<String>> command) {
    return ProcessHandle.allProcesses().filter(process -> !process.equals(ProcessHandle.current())
        && command.test(command(process)) && sharesNamespace(process, "pid") && sharesNamespace(process, "net"))
        .toList();
  }

  /** Returns the command line; empty if the process has exited. */
  public static List<String> command(ProcessHandle process) {
    try {
      var text = new String(Files.readAllBytes(directory(process).resolve("cmdline")), StandardCharsets.UTF_8);
      return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
    } catch (IOException exited) {
      return List.of();
    }
  }

  public static boolean hasOpen(ProcessHandle process, Path file) {
    try (var descriptors = Files.list(directory(process).resolve("fd"))) {
      return descriptors.anyMatch(descriptor -> leadsTo(descriptor, file));
    } catch (IOException | UncheckedIOException exited) {
      return false;
    }
  }

  /** Compares the names first, because stat on a hung network file system would hang too. */
  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).endsWith(file.getFileName()) && Files.isSameFile(descriptor, file);
    } catch (IOException closed) {
      return false;
    }
  }

  /** Sends SIGTERM, and SIGKILL to those that are left after the grace period. Returns when all have exited. */
  public static void terminate(Collection<ProcessHandle> processes, Duration grace)
      throws IOException, InterruptedException {
    processes.forEach(ProcessHandle::destroy);
    await(processes, grace).forEach(ProcessHandle::destroyForcibly);
    var stuck = await(processes, KILL_TIMEOUT);
    if (!stuck.isEmpty()) {
      throw new IOException("process " + stuck.getFirst().pid() + " does not exit after SIGKILL, probably because it"
          + " waits for a disk");
    }
  }

  private static List<ProcessHandle> await(Collection<ProcessHandle> processes, Duration limit)
      throws InterruptedException {
    var running = new ArrayList<ProcessHandle>(processes);
    var _ = Wait.atMost(limit).every(POLL).until(() -> {
      running.removeIf(process -> !isRunning(process));
      return running.isEmpty();
    });
    return running;
  }

  /** Java counts a zombie as alive. It holds nothing once its other threads have exited too. */
  private static boolean isRunning(ProcessHandle process) {
    try {
      var status = Files.readAllLines(directory(process).resolve("status"), StandardCharsets.ISO_8859_1);
      return process.isAlive() && !(status.contains("State:\tZ (zombie)") && status.contains("Threads:\t1"));
    } catch (IOException exited) {
      return false;
    }
  }

  private static boolean sharesNamespace(ProcessHandle process, String namespace) {
    try {
      return Files.readSymbolicLink(directory(process).resolve("ns").resolve(namespace))
          .equals(Files.readSymbolicLink(PROC.resolve("self/ns").resolve(namespace)));
    } catch (IOException exited) {
      return false;
    }
  }

  private static Path directory(ProcessHandle process) {
    return PROC.resolve(Long.toString(process.pid()));
  }
}
