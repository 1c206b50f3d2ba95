package dev.keelson.agent.node.machine;

import dev.keelson.agent.node.MachineIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files of the kernel and the system. */
final class SystemFiles {
  private static final Pattern PROCESSOR = Pattern.compile("(?m)^processor\\s*:");
  private static final Pattern PRETTY_NAME = Pattern.compile("(?m)^PRETTY_NAME=\"?([^\"\n]*)");
  private static final Pattern HUGE_PAGES = Pattern.compile("hugepages-(\\d+)kB");
  private static final Pattern LOAD = Pattern.compile("\\d+/(\\d+)");
  private static final long KIBI = 1024;
  private static final int LINE_BYTES_MAX = 4096;

  private final MachinePaths machinePaths;

  SystemFiles(MachinePaths machinePaths) {
    this.machinePaths = machinePaths;
  }

  /** Returns the number of online CPUs, regardless of how many the agent may use. */
  long processors() throws IOException {
    long found = PROCESSOR.matcher(Files.readString(machinePaths.proc().resolve("cpuinfo"))).results().count();
    return found == 0 ? Runtime.getRuntime().availableProcessors() : found;
  }

  Capacity memory() throws IOException {
    var file = machinePaths.proc().resolve("meminfo");
    var table = Files.readString(file);
    return new Capacity(memory(file, table, "MemAvailable:"), memory(file, table, "MemTotal:"));
  }

  Capacity swap() throws IOException {
    var file = machinePaths.proc().resolve("meminfo");
    var table = Files.readString(file);
    return !table.contains("SwapTotal:") ? new Capacity(0, 0)
        : new Capacity(memory(file, table, "SwapFree:"), memory(file, table, "SwapTotal:"));
  }

  private static long memory(Path file, String table, String field) throws IOException {
    int at = table.indexOf(field);
    int end = table.indexOf(" kB", at);
    if (at < 0 || end < 0) {
      throw new IOException(file + " has no " + field);
    }
    return Long.parseLong(table.substring(at + field.length(), end).strip()) * KIBI;
  }

  /** Returns the free and total PIDs. Each thread takes one. */
  Capacity processes() throws IOException {
    var kernel = machinePaths.proc().resolve("sys/kernel");
    long limit = Math.min(Long.parseLong(line(kernel.resolve("pid_max"), "32768")),
        Long.parseLong(line(kernel.resolve("threads-max"), "32768")));
    var load = LOAD.matcher(line(machinePaths.proc().resolve("loadavg"), ""));
    return new Capacity(load.find() ? limit - Long.parseLong(load.group(1)) : limit, limit);
  }

  /** Returns bytes by resource name, such as {@code hugepages-2Mi}. */
  Map<String, Long> hugePages() throws IOException {
    var found = new TreeMap<String, Long>();
    var directory = machinePaths.sys().resolve("kernel/mm/hugepages");
    if (Files.isDirectory(directory)) {
      try (var sizes = Files.newDirectoryStream(directory)) {
        for (var size : sizes) {
          var name = HUGE_PAGES.matcher(size.getFileName().toString());
          if (name.matches()) {
            found.put("hugepages-" + binarySize(Long.parseLong(name.group(1))),
                Long.parseLong(line(size.resolve("nr_hugepages"), "0")) * Long.parseLong(name.group(1)) * KIBI);
          }
        }
      }
    }
    return found;
  }

  private static String binarySize(long kibi) {
    long mebi = kibi / KIBI;
    return mebi == 0 ? kibi + "Ki" : mebi % KIBI == 0 ? mebi / KIBI + "Gi" : mebi + "Mi";
  }

  MachineIds ids() throws IOException {
    var machine = line(machinePaths.etc().resolve("machine-id"), "");
    var boot = line(machinePaths.proc().resolve("sys/kernel/random/boot_id"), "");
    // Use the machine ID if there are no DMI tables, or if the agent is not root and cannot read them.
    return new MachineIds(machine, line(machinePaths.sys().resolve("class/dmi/id/product_uuid"), machine), boot);
  }

  String kernelVersion() throws IOException {
    return line(machinePaths.proc().resolve("sys/kernel/osrelease"), "unknown");
  }

  String osImage() throws IOException {
    var file = machinePaths.etc().resolve("os-release");
    Matcher name = PRETTY_NAME.matcher(Files.isReadable(file) ? Files.readString(file) : "");
    return name.find() ? name.group(1) : "Linux";
  }

  /** Reads with one large buffer, because some kernel files return data only to the first read. */
  private static String line(Path file, String fallback) throws IOException {
    if (!Files.isReadable(file)) {
      return fallback;
    }
    try (var stream = Files.newInputStream(file)) {
      return new String(stream.readNBytes(LINE_BYTES_MAX), StandardCharsets.UTF_8).strip();
    }
  }
}
