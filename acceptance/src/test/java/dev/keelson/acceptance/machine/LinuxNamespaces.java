package dev.keelson.acceptance.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Namespaces for network and mounts. They are those of a process that ends when this one does, and the kernel removes
 * them with it, and all that was made in them.
 */
final class LinuxNamespaces implements AutoCloseable {
  private final Process holder;

  private LinuxNamespaces(Process holder) {
    this.holder = holder;
  }

  static LinuxNamespaces open() {
    try {
      var holder = new ProcessBuilder("unshare", "--net", "--mount", "--propagation", "private",
          "sh", "-c", "ip link set lo up && echo here && exec cat").redirectErrorStream(true).start();
      var line = holder.inputReader(StandardCharsets.UTF_8).readLine();
      if (!"here".equals(line)) {
        throw new IllegalStateException("no namespaces: " + line);
      }
      return new LinuxNamespaces(holder);
    } catch (IOException failed) {
      throw new UncheckedIOException("no namespaces", failed);
    }
  }

  /** Others name the network by it. */
  long pid() {
    return holder.pid();
  }

  /** Comes before a command that is to run here. */
  List<String> commandPrefix() {
    return List.of("nsenter", "--target=" + pid(), "--net", "--mount");
  }

  /** What this process calls a file that is there. */
  Path seenFromOutside(Path inside) {
    return Path.of("/proc/" + pid() + "/root" + inside);
  }

  /** Runs commands of a shell, all of which have to succeed; gives what they printed. */
  String run(String script) {
    var command = new ArrayList<>(commandPrefix());
    command.addAll(List.of("sh", "-ec", script));
    return run(command);
  }

  static String run(List<String> command) {
    try {
      var process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.waitFor();
      if (code != 0) {
        throw new IllegalStateException("exit " + code + " of " + command + ": " + output);
      }
      return output;
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot run " + command, failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted during " + command, interrupted);
    }
  }

  @Override
  public void close() {
    holder.destroyForcibly();
    try {
      holder.waitFor();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted while namespaces end", interrupted);
    }
  }
}
