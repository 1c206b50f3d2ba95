package dev.keelson.serving.owner;

import dev.keelson.base.Product;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of a process in {@code /proc}. Every method fails once the process has exited. */
record ProcessFiles(Path directory) {
  /** Matches a pod's cgroup with either cgroup driver, below any root, and from any cgroup namespace. */
  private static final Pattern POD_GROUP = Pattern.compile("kubepods|pod\\p{XDigit}{8}");

  /** Returns the effective uid. */
  long uid() throws IOException {
    return Long.parseLong(status("Uid:").get(1));
  }

  String name() throws IOException {
    return lines("comm").getFirst();
  }

  /** Whether it runs {@code keelson server}. */
  boolean isServer() throws IOException {
    return lines("cmdline").stream().anyMatch(line -> line.contains("\0" + Product.MAIN_CLASS + "\0server\0"));
  }

  /** Whether it is in a PID namespace below that of {@code host}, or in a pod that {@code host} is not in. */
  boolean isInContainer(ProcessFiles host) throws IOException {
    if (status("NSpid:").size() != host.status("NSpid:").size()) {
      return true;
    }
    return !host.podGroups().containsAll(podGroups());
  }

  private List<String> podGroups() throws IOException {
    return lines("cgroup").stream().flatMap(line -> Stream.of(line.split("/", -1)))
        .filter(POD_GROUP.asPredicate()).toList();
  }

  /** Whether both share a network namespace. Compares {@code net/tcp}, because {@code ns/net} needs privileges. */
  boolean sharesNetwork(ProcessFiles other) throws IOException {
    return Files.isSameFile(directory.resolve("net/tcp"), other.directory.resolve("net/tcp"));
  }

  /** @throws AccessDeniedException if the process is another account's, and this one is not root's */
  boolean holds(ClientSocket socket) throws IOException {
    var target = Path.of("socket:[" + socket.inode() + "]");
    try (var descriptors = Files.newDirectoryStream(directory.resolve("fd"))) {
      for (var descriptor : descriptors) {
        try {
          if (Files.readSymbolicLink(descriptor).equals(target)) {
            return true;
          }
        } catch (NoSuchFileException _) {
          // closed since it was listed
        }
      }
      return false;
    } catch (DirectoryIteratorException failed) {
      throw failed.getCause();
    }
  }

  private List<String> status(String field) throws IOException {
    return lines("status").stream().filter(line -> line.startsWith(field))
        .flatMap(line -> Stream.of(line.split("\t", -1)).skip(1)).toList();
  }

  /** A process chooses its name, which may have a carriage return and need not be UTF-8. */
  private List<String> lines(String file) throws IOException {
    return List.of(Files.readString(directory.resolve(file), StandardCharsets.ISO_8859_1).split("\n", -1));
  }
}
