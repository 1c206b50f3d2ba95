package dev.keelson.agent.runtime.containerd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the directory with the CNI plugins that the agent's pod network uses. */
public final class CniPlugins {
  /** Where the plugins' own release and third-party networks, such as Calico, install their programs. */
  public static final Path STANDARD = Path.of("/opt/cni/bin");

  /** The directories of Debian and Ubuntu, of Fedora and RHEL, and of all others. */
  public static final List<Path> DIRECTORIES = List.of(Path.of("/usr/lib/cni"), Path.of("/usr/libexec/cni"), STANDARD);

  private static final List<String> REQUIRED = List.of("bridge", "host-local", "portmap", "loopback");

  private CniPlugins() {}

  /**
   * Returns the first of the directories that has all required plugins; containerd 1.x searches only one.
   *
   * @throws IOException that names the missing plugins and their package
   */
  public static Path find(List<Path> directories) throws IOException {
    var best = directories.stream().min(Comparator.comparingInt(directory -> missing(directory).size())).orElseThrow();
    var missing = missing(best);
    if (missing.isEmpty()) {
      return best;
    }
    var searched = missing.equals(REQUIRED)
        ? directories.stream().map(Path::toString).collect(Collectors.joining(", ")) : best.toString();
    throw new IOException("CNI plugins not found in " + searched + ": " + String.join(", ", missing)
        + "; install the package containernetworking-plugins");
  }

  private static List<String> missing(Path directory) {
    return REQUIRED.stream().filter(name -> !Files.isExecutable(directory.resolve(name))).toList();
  }
}
