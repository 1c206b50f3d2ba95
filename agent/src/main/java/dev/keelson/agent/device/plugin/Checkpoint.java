package dev.keelson.agent.device.plugin;

import dev.keelson.agent.device.CheckpointFiles;
import dev.keelson.base.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's allocations, in memory and in one file per pod. Thread-safe if each pod has one writer at a time. */
final class Checkpoint {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoint.class);

  private final CheckpointFiles<PodEntry> files;
  private final Map<String, PodEntry> pods;

  record PodEntry(List<Allocation> allocations) {
    PodEntry {
      allocations = List.copyOf(allocations);
    }
  }

  Checkpoint(Path directory) throws IOException {
    this.files = new CheckpointFiles<>(directory, PodEntry.class);
    this.pods = new ConcurrentHashMap<>(files.readAll("the devices of running containers are read from the runtime"));
  }

  Set<String> podUids() {
    return Set.copyOf(pods.keySet());
  }

  List<Allocation> of(String podUid) {
    var pod = pods.get(podUid);
    return pod == null ? List.of() : pod.allocations();
  }

  Stream<Allocation> all() {
    return pods.values().stream().flatMap(pod -> pod.allocations().stream());
  }

  static Set<String> ids(Stream<Allocation> allocations, String resource) {
    return allocations.filter(each -> each.resource().equals(resource)).flatMap(each -> each.ids().stream())
        .collect(Collectors.toSet());
  }

  /** Replaces what the container had of this resource. */
  void put(String podUid, Allocation allocation) throws AllocationFailure {
    var pod = with(podUid, allocation);
    try {
      files.write(podUid, pod);
    } catch (IOException failed) {
      throw AllocationFailure.temporary("cannot write the checkpoint: " + Causes.of(failed));
    }
    pods.put(podUid, pod);
  }

  /** Adds an allocation without writing it, because the runtime has recorded it. */
  void putInMemory(String podUid, Allocation allocation) {
    pods.put(podUid, with(podUid, allocation));
  }

  private PodEntry with(String podUid, Allocation allocation) {
    var others = of(podUid).stream().filter(each -> !each.belongsTo(allocation.container(), allocation.resource()));
    return new PodEntry(Stream.concat(others, Stream.of(allocation)).toList());
  }

  /** Only logs a failure to delete the file, because the next agent releases the pod again. */
  void remove(String podUid) {
    if (pods.containsKey(podUid)) {
      try {
        files.delete(podUid);
      } catch (IOException failed) {
        LOG.warn("Failed to delete the device checkpoint of pod {}: {}", podUid, Causes.of(failed));
      }
      pods.remove(podUid);
    }
  }
}
