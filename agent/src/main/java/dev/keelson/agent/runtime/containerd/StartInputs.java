package dev.keelson.agent.runtime.containerd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The inputs that containerd reads only when it starts, apart from its configuration.
 *
 * @param root the root of the file system
 * @param variables the agent's environment, which containerd inherits
 */
record StartInputs(Path root, Map<String, String> variables) {
  static final StartInputs HERE = new StartInputs(Path.of("/"), System.getenv());

  /** systemd gives these new values at each start of a unit. */
  private static final Set<String> PER_START_VARIABLES =
      Set.of("INVOCATION_ID", "JOURNAL_STREAM", "SYSTEMD_EXEC_PID", "WATCHDOG_PID");

  /** Where Go programs look for the machine's CAs. */
  private static final List<String> CA_DIRECTORIES = List.of("etc/ssl", "etc/ssl/certs", "etc/pki/tls/certs");

  /** Returns one line for each kind of input: its name, a colon and a checksum. */
  List<String> checksums(String ociRuntime) throws IOException {
    var inherited = new TreeMap<>(variables);
    inherited.keySet().removeIf(name -> PER_START_VARIABLES.contains(name) || name.startsWith("KEELSON_"));
    var path = variables.getOrDefault("PATH", "");
    // containerd asks the OCI runtime for its features once.
    var programs = Stream.of("containerd", ociRuntime).flatMap(name -> SearchPath.find(name, path).stream()).toList();
    return List.of(line("programs", versions(programs)), line("variables", inherited.toString()),
        line("CAs", versions(caFiles())), line("limits", Files.readString(root.resolve("proc/self/limits"))));
  }

  /** Returns the names of the inputs whose checksums differ. */
  static List<String> changes(List<String> before, List<String> now) {
    return now.stream().filter(line -> !before.contains(line)).map(line -> line.substring(0, line.indexOf(':')))
        .toList();
  }

  private List<Path> caFiles() throws IOException {
    var files = new ArrayList<>(List.of(Path.of(variables.getOrDefault("SSL_CERT_FILE", ""))));
    var named = Stream.of(variables.getOrDefault("SSL_CERT_DIR", "").split(":", -1)).filter(name -> !name.isEmpty());
    for (var directory : Stream.concat(CA_DIRECTORIES.stream(), named).map(root::resolve).toList()) {
      if (Files.isDirectory(directory)) {
        try (var entries = Files.list(directory)) {
          entries.sorted().forEach(files::add);
        }
      }
    }
    return files.stream().filter(Files::isRegularFile).toList();
  }

  /** A package upgrade may preserve a file's modification time, so the inode counts too. */
  private static String versions(List<Path> files) throws IOException {
    var text = new StringBuilder();
    for (var file : files) {
      var found = Files.readAttributes(file, BasicFileAttributes.class);
      text.append("%s %s %d %s\n".formatted(file, found.fileKey(), found.size(), found.lastModifiedTime()));
    }
    return text.toString();
  }

  private static String line(String name, String content) {
    return name + ": " + UUID.nameUUIDFromBytes(content.getBytes(UTF_8));
  }
}
