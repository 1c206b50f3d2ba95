package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/** {@code emptyDir}: a directory that exists as long as its pod, on disk, in memory or in huge pages. */
final class EmptyDir implements VolumeKind {
  /** The plugin's name in directory names. */
  static final String KIND = "empty-dir";

  private static final String MEMORY = "Memory";
  private static final String HUGE_PAGES = "HugePages";
  private static final String HUGE_PAGES_RESOURCE = "hugepages-";
  private static final int WORLD_WRITABLE = 0777;

  private final Mounting mounting;
  private final long nodeMemoryBytes;

  EmptyDir(Mounting mounting, long nodeMemoryBytes) {
    this.mounting = mounting;
    this.nodeMemoryBytes = nodeMemoryBytes;
  }

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume) throws ConfigFailure, IOException {
    var location = volumePath(directory, volume);
    boolean fresh = !Files.isDirectory(location);
    if (fresh) {
      Permissions.makeDirectory(location, WORLD_WRITABLE);
    }
    var medium = volume.emptyDir().medium();
    switch (medium) {
      case "" -> { }
      case MEMORY -> fresh = mounting.ensureTmpfs(location, "mode=777" + size(pod, volume));
      default -> fresh = mounting.ensureHugetlbfs(location, "mode=777,pagesize=" + pageBytes(pod, medium));
    }
    if (fresh) {
      Ownership.of(pod).applyFsGroup(location, false);
    }
  }

  /** Returns the page size of {@code HugePages} or {@code HugePages-2Mi}, which must be one that the pod requests. */
  private static long pageBytes(Pod pod, String medium) throws ConfigFailure {
    if (!medium.equals(HUGE_PAGES) && !medium.startsWith(HUGE_PAGES + "-")) {
      throw new ConfigFailure("emptyDir medium " + medium + " is not supported; omit it, or use Memory or HugePages");
    }
    List<Long> sizes;
    try {
      sizes = PodAmounts.requests(pod.spec()).positive().names().stream()
          .filter(name -> name.startsWith(HUGE_PAGES_RESOURCE))
          .map(name -> Quantity.parse(name.substring(HUGE_PAGES_RESOURCE.length())).value()).distinct().toList();
      if (!medium.equals(HUGE_PAGES)) {
        long named = Quantity.parse(medium.substring(HUGE_PAGES.length() + 1)).value();
        sizes = sizes.contains(named) ? List.of(named) : List.of();
      }
    } catch (InvalidValue _) {
      throw new ConfigFailure("emptyDir medium " + medium + " has no valid page size; use the form HugePages-2Mi");
    }
    if (sizes.size() != 1) {
      throw new ConfigFailure("emptyDir medium " + medium + (sizes.isEmpty()
          ? " needs a container that requests these huge pages; add them to its resources.limits"
          : " is ambiguous, because the pod requests several page sizes; name one, such as HugePages-2Mi"));
    }
    return sizes.getFirst();
  }

  /** Returns the tmpfs size option: the least of the node's memory, the pod's memory limit and {@code sizeLimit}. */
  private String size(Pod pod, Volume volume) {
    long volumeLimit = volume.emptyDir().sizeLimit().orElse(Quantity.ZERO).value();
    long podLimit = PodAmounts.cgroupLimit(pod.spec(), "memory").orElse(Quantity.ZERO).value();
    long bytes = LongStream.of(nodeMemoryBytes, podLimit, volumeLimit).filter(each -> each > 0).min().orElse(0);
    return bytes > 0 ? ",size=" + bytes : "";
  }

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) {
    return directory.volume(KIND, volume.name());
  }
}
