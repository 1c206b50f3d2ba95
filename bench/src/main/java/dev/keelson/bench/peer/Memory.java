package dev.keelson.bench.peer;

import dev.keelson.bench.report.Comparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory of processes, from smaps_rollup; see proc(5).
 *
 * @param privateBytes pages that only one process maps
 * @param pssBytes the private pages, plus a proportional share of the pages that several processes map
 */
public record Memory(long privateBytes, long pssBytes) {
  /** The sum over the processes. */
  public static Memory of(List<Long> pids) throws IOException {
    var lines = new ArrayList<String>();
    for (long pid : pids) {
      lines.addAll(Files.readAllLines(Path.of("/proc", Long.toString(pid), "smaps_rollup")));
    }
    return parse(lines);
  }

  static Memory parse(List<String> lines) {
    return new Memory(bytes(lines, "Private_"), bytes(lines, "Pss:"));
  }

  private static long bytes(List<String> lines, String prefix) {
    return lines.stream().filter(line -> line.startsWith(prefix))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
  }

  public Memory dividedBy(int processes) {
    return new Memory(privateBytes / processes, pssBytes / processes);
  }

  public Memory max(Memory other) {
    return pssBytes >= other.pssBytes ? this : other;
  }

  public void addTo(Comparison results, String side, String state) {
    results.add(side, state + ": private MB", privateBytes / 1e6);
    results.add(side, state + ": PSS MB", pssBytes / 1e6);
  }
}
