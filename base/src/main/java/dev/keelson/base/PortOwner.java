package dev.keelson.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the process that listens on a TCP port, for error messages. Only root sees the processes of other users. */
public final class PortOwner {
  private static final Path PROC = Path.of("/proc");
  /** Columns of /proc/net/tcp, and its code for a listening socket. */
  private static final int LOCAL_ADDRESS = 1;
  private static final int STATE = 3;
  private static final int INODE = 9;
  private static final String LISTENING = "0A";

  private PortOwner() {}

  /** Returns the listening process, such as {@code etcd (pid 512)}; empty if it is not known. */
  public static Optional<String> of(int port) {
    var sockets = sockets(port);
    return sockets.isEmpty() ? Optional.empty() : ProcessHandle.allProcesses()
        .flatMap(process -> nameIfOwner(process.pid(), sockets).stream()).findFirst();
  }

  private static Set<String> sockets(int port) {
    var sockets = new HashSet<String>();
    for (var table : List.of("net/tcp", "net/tcp6")) {
      try (var lines = Files.lines(PROC.resolve(table))) {
        lines.map(line -> line.strip().split(" +", -1))
            .filter(row -> row.length > INODE && row[STATE].equals(LISTENING)
                && row[LOCAL_ADDRESS].endsWith(":%04X".formatted(port)))
            .forEach(row -> sockets.add("socket:[" + row[INODE] + "]"));
      } catch (IOException | UncheckedIOException absent) {
        // A machine without IPv6 has no table for it.
      }
    }
    return sockets;
  }

  private static Optional<String> nameIfOwner(long pid, Set<String> sockets) {
    var process = PROC.resolve(Long.toString(pid));
    try (var files = Files.list(process.resolve("fd"))) {
      return files.anyMatch(file -> sockets.contains(target(file)))
          ? Optional.of(name(process) + " (pid " + pid + ")") : Optional.empty();
    } catch (IOException | UncheckedIOException hidden) {
      return Optional.empty();
    }
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException closed) {
      return "";
    }
  }

  /** The kernel calls all of Keelson's programs "java". */
  private static String name(Path process) throws IOException {
    var words = List.of(Files.readString(process.resolve("cmdline")).split("\0", -1));
    int main = words.indexOf(Product.MAIN_CLASS);
    if (main >= 0 && main + 1 < words.size()) {
      return "keelson " + words.get(main + 1);
    }
    return words.contains("dev.keelson.api.etcd.Main") ? "etcd" : Files.readString(process.resolve("comm")).strip();
  }
}
