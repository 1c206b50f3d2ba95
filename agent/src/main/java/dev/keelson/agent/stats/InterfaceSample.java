package dev.keelson.agent.stats;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Bytes, packets and errors of a network interface since it was created. */
record InterfaceSample(String name, Traffic received, Traffic sent) {
  /** The counters of one direction. */
  record Traffic(long bytes, long packets, long errors, long dropped) {}

  /** The kernel writes eight numbers of each direction. */
  private static final int SENT_OFFSET = 8;

  private static final int COLUMNS = 16;

  /** Reads the interfaces that a process sees, except the loopback; none if the process has exited. */
  static List<InterfaceSample> of(Path proc, long process) {
    try {
      // A container with NET_ADMIN chooses the names of its interfaces, which need not be UTF-8.
      var table = new String(Files.readAllBytes(proc.resolve(process + "/net/dev")), StandardCharsets.UTF_8);
      return parse(List.of(table.split("\n")));
    } catch (IOException ended) {
      return List.of();
    }
  }

  /** Lines without a colon are the table's head. */
  static List<InterfaceSample> parse(List<String> lines) {
    var readings = new ArrayList<InterfaceSample>();
    for (var line : lines) {
      int colon = line.indexOf(':');
      var name = line.substring(0, Math.max(0, colon)).strip();
      if (!name.isEmpty() && !name.equals("lo")) {
        var numbers = List.of(line.substring(colon + 1).strip().split("\\s+", -1)).stream().map(Long::valueOf).toList();
        if (numbers.size() >= COLUMNS) {
          readings.add(new InterfaceSample(name, traffic(numbers, 0), traffic(numbers, SENT_OFFSET)));
        }
      }
    }
    return readings;
  }

  private static Traffic traffic(List<Long> numbers, int from) {
    return new Traffic(numbers.get(from), numbers.get(from + 1), numbers.get(from + 2), numbers.get(from + 3));
  }
}
