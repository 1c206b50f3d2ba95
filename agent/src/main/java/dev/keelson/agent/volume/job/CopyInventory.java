package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.ClaimUsage;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.NodeCopy.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Lists and measures the volume copies on this node. It reads the disk only on request. Thread-safe. */
final class CopyInventory {
  private static final Duration MEASURE_TIMEOUT = Duration.ofSeconds(2);

  private final VolumeCopies copies;
  private final ClaimUsage usage;
  private final AtomicReference<Optional<Thread>> measuring = new AtomicReference<>(Optional.empty());
  /** The volumes that the API shows as sized. The disk is no proof, as a plain home can imitate a sized one. */
  private final Set<String> sized = ConcurrentHashMap.newKeySet();

  CopyInventory(VolumeCopies copies, InstantSource clock) {
    this.copies = copies;
    this.usage = new ClaimUsage(clock, task -> measuring.set(Optional.of(Threads.startPlatform("volume usage", task))));
  }

  void setSized(String volume, boolean isSized) {
    if (isSized) {
      sized.add(volume);
    } else {
      sized.remove(volume);
    }
  }

  Inventory inventory() throws IOException, InterruptedException {
    var found = list();
    var directories = found.stream().map(this::data).collect(Collectors.toSet());
    usage.expedite(directories);
    var _ = usage.of(directories);
    var thread = measuring.get();
    if (thread.isPresent()) {
      var _ = thread.get().join(MEASURE_TIMEOUT);
    }
    var known = usage.of(directories);
    var measured = found.stream().map(copy -> new NodeCopy(copy.volume(), copy.role(), copy.path(),
        Optional.ofNullable(known.get(data(copy))).map(footprint -> footprint.bytes()).orElse(-1L))).toList();
    var used = new TreeMap<String, Long>();
    // Sealed data is not lost, and must not be restored as missing.
    measured.stream().filter(copy -> copy.role() == Role.SEALED).forEach(copy -> used.put(copy.volume(), -1L));
    measured.stream().filter(copy -> copy.role() == Role.LIVE).forEach(copy -> used.put(copy.volume(), copy.bytes()));
    return new Inventory(used, copies.replaced(), measured, copies.movedTo());
  }

  private List<NodeCopy> list() throws IOException {
    var found = new ArrayList<NodeCopy>();
    for (var name : copies.volumes()) {
      found.add(new NodeCopy(name, Role.LIVE, copies.homes().home(name).toString(), -1));
    }
    for (var spare : copies.spares()) {
      if (spare.role() != TransferCopy.Role.PARTIAL) {
        found.add(new NodeCopy(spare.volume(), spare.role() == TransferCopy.Role.HELD ? Role.SEALED : Role.INCOMING,
            copies.path(spare).toString(), -1));
      }
    }
    copies.replaced().forEach(path -> found.add(NodeCopy.setAside(path, -1)));
    return found;
  }

  /** A disk image that is not mounted counts with its whole size. */
  private Path data(NodeCopy copy) {
    var data = VolumeHomes.data(Path.of(copy.path()), sized.contains(copy.volume()));
    return Files.isDirectory(data) ? data : Path.of(copy.path());
  }
}
