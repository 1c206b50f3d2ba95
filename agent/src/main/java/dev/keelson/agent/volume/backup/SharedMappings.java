package dev.keelson.agent.volume.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.agent.cgroup.PodCgroups;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the files that processes can write through memory. Such a write need not update any timestamp. */
final class SharedMappings {
  /** The line that begins a shared mapping: addresses, permissions, offset, device and inode. */
  private static final Pattern SHARED = Pattern.compile("[0-9a-f]+-[0-9a-f]+ ...s \\S+ \\S+ (\\d+) ");

  private SharedMappings() {}

  /** Ignores the device, because btrfs reports another device here than in a file's status. */
  static Set<Long> inodes(List<Path> cgroups) throws IOException {
    var inodes = new HashSet<Long>();
    for (var cgroup : cgroups) {
      for (long pid : PodCgroups.processes(cgroup)) {
        var file = Path.of("/proc/" + pid + "/smaps");
        try (var lines = Files.newBufferedReader(file, ISO_8859_1)) {
          read(lines, inodes);
        } catch (IOException failed) {
          if (Files.exists(file)) { // otherwise the process has exited
            throw failed;
          }
        }
      }
    }
    return inodes;
  }

  private static void read(BufferedReader lines, Set<Long> inodes) throws IOException {
    var heading = SHARED.matcher("");
    long inode = 0;
    for (var line = lines.readLine(); line != null; line = lines.readLine()) {
      if (heading.reset(line).lookingAt()) {
        inode = Long.parseUnsignedLong(heading.group(1));
      } else if (line.startsWith("VmFlags:") && line.contains(" sh")) {
        inodes.add(inode); // the flag is set if the file is open for writing, whatever the current protection is
      }
    }
  }
}
