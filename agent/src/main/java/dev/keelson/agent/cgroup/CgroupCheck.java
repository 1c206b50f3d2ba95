package dev.keelson.agent.cgroup;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a machine has the cgroup controllers that pods need. Changes nothing. */
public final class CgroupCheck {
  static final List<String> REQUIRED = List.of("cpu", "memory", "pids");

  /** The file with Raspberry Pi OS's kernel command line, since Bookworm, and before it. */
  private static final List<String> PI_COMMAND_LINES = List.of("boot/firmware/cmdline.txt", "boot/cmdline.txt");

  private CgroupCheck() {}

  /** Why pods cannot run, and what fixes it. Both start in lower case and have no final period. */
  public record Problem(String cause, String remedy) {
    @Override
    public String toString() {
      return cause + ": " + remedy;
    }
  }

  /** Returns what is wrong, if anything is. {@code root} is the root directory, except in tests. */
  public static Optional<Problem> problem(Path root) throws IOException {
    var mounts = Mount.readTable(root.resolve("proc/self/mountinfo"));
    var available = CgroupMounts.isUnified(mounts)
        ? ControlFiles.words(root.resolve("sys/fs/cgroup"), "cgroup.controllers") : CgroupMounts.v1MountPoints(mounts)
        .keySet();
    if (available.isEmpty()) {
      return Optional.of(new Problem("no cgroup controllers are mounted at " + CgroupMounts.DEFAULT_ROOT,
          "run \"mount -t cgroup2 cgroup2 " + CgroupMounts.DEFAULT_ROOT + "\"; a container needs --privileged"));
    }
    var missing = REQUIRED.stream().filter(controller -> !available.contains(controller)).toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    var cause = missing.size() == 1 ? "the " + missing.getFirst() + " cgroup controller is not enabled"
        : "the cgroup controllers " + String.join(", ", missing) + " are not enabled";
    return Optional.of(new Problem(cause, remedy(root, missing)));
  }

  private static String remedy(Path root, List<String> missing) throws IOException {
    var enable = missing.stream().map(name -> "cgroup_enable=" + name).collect(Collectors.joining(" "));
    var pi = PI_COMMAND_LINES.stream().filter(file -> Files.exists(root.resolve(file))).findFirst();
    if (pi.isPresent()) {
      return "run \"sed -i '1s/$/ " + enable + "/' /" + pi.get() + "\" and reboot";
    }
    var disabling = ControlFiles.words(root.resolve("proc"), "cmdline").stream()
        .filter(word -> word.startsWith("cgroup_disable=")
            && Stream.of(word.split("[=,]", -1)).anyMatch(missing::contains)).collect(Collectors.joining(" "));
    if (!disabling.isEmpty()) {
      return "remove " + disabling + " from the kernel command line (in /etc/default/grub, then run \"update-grub\";"
          + " on Fedora run \"grubby --update-kernel=ALL --remove-args=cgroup_disable\") and reboot";
    }
    return "add " + enable + " to the kernel command line and reboot; in a container, have the host delegate "
        + String.join(", ", missing) + " to it";
  }
}
