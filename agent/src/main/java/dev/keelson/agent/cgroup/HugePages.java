package dev.keelson.agent.cgroup;

import dev.keelson.orchestrator.pod.Amounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits of huge pages.
 *
 * @param resources one for each page size of the machine, such as {@code hugepages-2Mi}
 */
record HugePages(List<String> resources) {
  private static final Logger LOG = LoggerFactory.getLogger(HugePages.class);
  private static final String PREFIX = "hugepages-";

  static HugePages among(Collection<String> resources) {
    return new HugePages(resources.stream().filter(resource -> resource.startsWith(PREFIX)).toList());
  }

  /** Returns bytes by the kernel's name of the page size, such as {@code 2MB}. A size that was not requested gets 0. */
  Map<String, Long> limits(Amounts requested) {
    var limits = new TreeMap<String, Long>();
    for (var resource : resources) {
      limits.put(resource.substring(PREFIX.length()).replace('i', 'B'), requested.get(resource).value());
    }
    return limits;
  }

  /**
   * Writes the limits that the kernel has files for. With the limit of reservations, a program that asks for too much
   * gets an error from mmap, and not SIGBUS later.
   *
   * @param suffix the end of the file names, which differs between cgroup v1 and v2
   */
  static void write(Path group, String suffix, Map<String, Long> limits) {
    limits.forEach((size, bytes) -> {
      for (var file : List.of("hugetlb." + size + "." + suffix, "hugetlb." + size + ".rsvd." + suffix)) {
        try {
          ControlFiles.writeIfPresent(group, file, bytes);
        } catch (IOException refused) {
          // A pod that was started without the limit may use more already, and must keep running.
          LOG.warn("Failed to limit the huge pages of {}: {}", group, refused.getMessage());
        }
      }
    });
  }
}
