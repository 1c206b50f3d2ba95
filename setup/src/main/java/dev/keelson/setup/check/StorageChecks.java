package dev.keelson.setup.check;

import dev.keelson.agent.eviction.Threshold;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.plugin.PodsMount;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the directories that the programs write to, and their file systems. */
record StorageChecks(MachineLayout layout, Probe probe, MachineProfile needs, Distribution distribution) {
  /** The space that the first start needs: the store's files, the agent's reserve, and the pause image. */
  private static final long BYTES_MIN = 200L << 20;
  private static final long BYTES_ADVISED = 2L << 30;
  /** The file systems on which overlayfs cannot keep its upper layers. */
  private static final Pattern NO_OVERLAY = Pattern.compile("overlay|nfs.*|cifs|vfat|exfat|fuseblk");

  List<Finding> directories() throws IOException {
    var directories = new LinkedHashSet<>(List.of(layout.configDirectory()));
    directories.addAll(new TreeMap<>(needs.data()).values());
    needs.config().server("cert-dir").filter(_ -> needs.mayBeServer()).map(Path::of).ifPresent(directories::add);
    boolean root = probe.isRoot();
    var findings = directories.stream().flatMap(directory -> problem(directory, root).stream()).toList();
    if (!findings.isEmpty()) {
      return findings;
    }
    var names = directories.stream().map(Path::toString).collect(Collectors.joining(", "));
    return List.of(root ? Check.DIRECTORIES.ok("writable: " + names)
        : Check.DIRECTORIES.skipped("only root can test whether " + names + " can be written", MachineChecks.AS_ROOT));
  }

  List<Finding> kubeletPods() throws IOException {
    var data = needs.data().get(Program.AGENT);
    var standard = PluginDirectories.DEFAULT.pods();
    return data == null || !probe.isRoot()
        || !PodsMount.isTaken(layout.root().resolve(standard.toString().substring(1)), data.resolve("pods")) ? List.of()
        : List.of(Check.DIRECTORIES.warning(standard + " belongs to another program, such as kubelet or k3s, so CSI"
            + " volumes will not work; if it is no longer used, move it away", "mv " + standard + " " + standard
            + ".old"));
  }

  private Optional<Finding> problem(Path directory, boolean root) {
    var existing = nearestExisting(directory);
    if (!Files.isDirectory(existing)) {
      return Optional.of(Check.DIRECTORIES.error("cannot create " + directory + " because " + existing
          + " is not a directory", "mv " + existing + " " + existing + ".old"));
    }
    return !root || Files.isWritable(existing) ? Optional.empty() : Optional.of(Check.DIRECTORIES.error(
        "cannot write to " + existing + ": mount its file system read-write"
            + (directory.equals(layout.configDirectory()) ? "" : ", or choose another directory with --data-dir"),
        "mount -o remount,rw \"$(findmnt -no TARGET -T " + existing + ")\""));
  }

  private static Path nearestExisting(Path directory) {
    var existing = directory.toAbsolutePath();
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  List<Finding> disks() throws IOException {
    var findings = new ArrayList<Finding>();
    for (var data : new TreeMap<>(needs.data()).entrySet()) {
      findings.add(disk(data.getKey(), data.getValue(), probe.disk(nearestExisting(data.getValue()))));
    }
    return findings;
  }

  private Finding disk(Program program, Path directory, Probe.Disk disk) {
    var state = directory + " has " + size(disk.available()) + " of " + size(disk.size()) + " free (" + disk.type()
        + ")";
    var elsewhere = "; or choose another directory with --data-dir";
    var free = "journalctl --vacuum-size=100M && " + distribution.cleanCache();
    if (disk.available() < BYTES_MIN) {
      return Check.DISK.problem(!needs.configured().contains(program),
          state + ", too little to start: free at least " + size(BYTES_ADVISED) + elsewhere, free);
    }
    var mount = "mount an ext4 or XFS file system at " + directory + elsewhere;
    if (program == Program.AGENT && needs.hasOwnRuntime() && NO_OVERLAY.matcher(disk.type()).matches()) {
      return Check.DISK.warning(state + ", but containerd cannot keep containers on " + disk.type(), mount);
    }
    if (disk.type().equals("tmpfs")) {
      return Check.DISK.warning(state + ", and loses its data at a reboot", mount);
    }
    var thresholds = Threshold.parse(needs.config().agent("eviction-hard").orElse(Threshold.DEFAULT_HARD));
    long threshold = Math.max(Threshold.minimumFree(thresholds, Resource.DISK, disk.size()).value(),
        Threshold.minimumFree(thresholds, Resource.IMAGE_DISK, disk.size()).value());
    if (program == Program.AGENT && disk.available() < threshold) {
      return Check.DISK.warning(state + "; below " + size(threshold) + " the node has DiskPressure and evicts its"
          + " pods: free space, or lower --eviction-hard", free);
    }
    return disk.available() < BYTES_ADVISED
        ? Check.DISK.warning(state + ", which leaves little room for images and data", free) : Check.DISK.ok(state);
  }

  private static String size(long bytes) {
    return bytes < 1L << 30 ? (bytes >> 20) + " MiB" : String.format(Locale.ROOT, "%.1f GiB", bytes / 0x1p30);
  }
}
