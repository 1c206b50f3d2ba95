package dev.keelson.agent.network.podnetwork;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives connection tracking the size and timeouts that a proxy needs. The kernel sizes the table by memory, and
 * drops new connections when it is full. A larger table and timeouts that an administrator has set are kept.
 */
final class ConntrackLimits {
  private static final Logger LOG = LoggerFactory.getLogger(ConntrackLimits.class);
  private static final String SIZE = "netfilter/nf_conntrack_max";
  private static final String BUCKETS = "netfilter/nf_conntrack_buckets";
  private static final int ENTRIES_MIN = 131_072;
  private static final int ENTRIES_PER_CORE = 32_768;
  private static final int ENTRIES_PER_BUCKET = 4;
  private static final List<Timeout> TIMEOUTS = List.of(
      new Timeout("netfilter/nf_conntrack_tcp_timeout_established", 432_000, 86_400),
      new Timeout("netfilter/nf_conntrack_tcp_timeout_close_wait", 60, 3_600),
      // An unanswered SYN pins its endpoint, even for a later connection from the same port.
      new Timeout("netfilter/nf_conntrack_tcp_timeout_syn_sent", 120, 5));

  private record Timeout(String name, int ofKernel, int wanted) {}

  private ConntrackLimits() {}

  /** Returns the settings that it has changed. */
  static List<String> apply(Path net, int cores) {
    var changed = new ArrayList<String>();
    int entries = entries(cores);
    for (var name : names()) {
      try {
        long now = Long.parseLong(KernelSettings.read(net.resolve(name)));
        long wanted = switch (name) {
          case SIZE -> Math.max(now, entries);
          case BUCKETS -> Math.max(now, entries / ENTRIES_PER_BUCKET);
          default -> TIMEOUTS.stream().filter(each -> each.name().equals(name) && each.ofKernel() == now)
              .mapToLong(Timeout::wanted).findFirst().orElse(now);
        };
        if (wanted != now) {
          Files.writeString(net.resolve(name), wanted + "\n");
          changed.add(name);
        }
      } catch (IOException refused) {
        // The size belongs to the machine, so a node in a network namespace cannot set it.
        LOG.debug("Failed to set {}: {}", name, refused.toString());
      }
    }
    return changed;
  }

  private static int entries(int cores) {
    return Math.max(ENTRIES_MIN, cores * ENTRIES_PER_CORE);
  }

  static List<String> names() {
    return Stream.concat(Stream.of(SIZE, BUCKETS), TIMEOUTS.stream().map(Timeout::name)).toList();
  }

  /** Whether {@link #apply} sets this value. */
  static boolean sets(String name, String value, int cores) {
    return value.equals(Integer.toString(switch (name) {
      case SIZE -> entries(cores);
      case BUCKETS -> entries(cores) / ENTRIES_PER_BUCKET;
      default -> TIMEOUTS.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow().wanted();
    }));
  }
}
