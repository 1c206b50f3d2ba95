package dev.keelson.agent.pod.environment;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * The node's {@code resolv.conf}, for pods and for cluster DNS. Each call reads the file, because DHCP and VPN clients
 * rewrite it at any time.
 *
 * @param file empty if nothing is to be inherited from the node
 */
public record NodeResolvers(Optional<Path> file) {
  public static final String DEFAULT_FILE = "/etc/resolv.conf";
  public static final NodeResolvers NONE = new NodeResolvers(Optional.empty());

  /** The file in which systemd-resolved lists its own DNS servers. */
  private static final Path BEHIND_STUB = Path.of("/run/systemd/resolve/resolv.conf");
  private static final Set<String> STUB = Set.of("127.0.0.53", "127.0.0.54");

  /** Parses the value of {@code --resolv-conf}. */
  public static NodeResolvers of(String path) {
    return path.isEmpty() ? NONE : new NodeResolvers(Optional.of(Path.of(path).toAbsolutePath()));
  }

  /** The inverse of {@link #of}. */
  public String path() {
    return file.map(Path::toString).orElse("");
  }

  /** Empty for {@link #NONE}. A missing file counts as an empty one, as it does for the node's own resolver. */
  public Optional<DnsConfig> read() throws IOException {
    return file.isEmpty() ? Optional.empty() : Optional.of(read(file.get(), BEHIND_STUB));
  }

  /** Bypasses the stub of systemd-resolved: pods cannot reach it, and it answers from the node's /etc/hosts. */
  static DnsConfig read(Path file, Path behindStub) throws IOException {
    var config = DnsConfig.parse(TextFile.textIfExists(file));
    if (Collections.disjoint(config.servers(), STUB)) {
      return config;
    }
    var behind = DnsConfig.parse(TextFile.textIfExists(behindStub));
    return behind.servers().isEmpty() ? config : behind;
  }
}
