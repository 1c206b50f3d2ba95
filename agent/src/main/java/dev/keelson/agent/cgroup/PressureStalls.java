package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Pressure stall information (PSI) of a control group: how much its tasks have waited for one resource.
 *
 * @param some the time in which at least one task waited
 * @param full the time in which all tasks waited
 */
public record PressureStalls(Share some, Share full) {
  private static final List<String> RESOURCES = List.of("cpu", "memory", "io");
  private static final Pattern LINE =
      Pattern.compile("(some|full) avg10=([\\d.]+) avg60=([\\d.]+) avg300=([\\d.]+) total=(\\d{1,18})");

  /** The averages are percentages of the time, over 10, 60 and 300 seconds. */
  public record Share(double avg10, double avg60, double avg300, long totalMicros) {
    static final Share NONE = new Share(0, 0, 0, 0);
  }

  /** Returns the stalls of cpu, memory and io; empty where the kernel does not measure them. */
  static Map<String, PressureStalls> read(Path group) {
    var stalls = new HashMap<String, PressureStalls>();
    try {
      for (var resource : RESOURCES) {
        parse(ControlFiles.text(group, resource + ".pressure")).ifPresent(found -> stalls.put(resource, found));
      }
    } catch (IOException _) {
      // With psi=0, older kernels have the files and refuse to read them.
    }
    return stalls;
  }

  /** Before Linux 5.13, the CPU has no line for {@code full}. */
  private static Optional<PressureStalls> parse(String text) {
    var shares = new HashMap<String, Share>();
    LINE.matcher(text).results().forEach(line -> shares.put(line.group(1), new Share(Double.parseDouble(line.group(2)),
        Double.parseDouble(line.group(3)), Double.parseDouble(line.group(4)), Long.parseLong(line.group(5)))));
    return Optional.ofNullable(shares.get("some"))
        .map(some -> new PressureStalls(some, shares.getOrDefault("full", Share.NONE)));
  }
}
