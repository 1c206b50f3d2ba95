package dev.keelson.bench.profile;

import dev.keelson.bench.peer.ThreadReading;
import dev.keelson.bench.report.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * CPU time by thread, from /proc, and by stage, from stack samples. Threads with the same role share one row.
 *
 * @param byThread in nanoseconds
 * @param byStage in samples
 */
record CpuBreakdown(Map<String, Long> byThread, Map<String, Long> byStage) {
  /** Rows with a smaller share of the total are omitted. */
  private static final double MIN_SHARE = 0.005;

  static CpuBreakdown between(List<ThreadReading> before, List<ThreadReading> after,
      List<FlightRecording.Sample> samples) {
    var names = new HashMap<Long, String>();
    samples.forEach(sample -> names.put(sample.thread(), sample.threadName()));
    var start = before.stream().collect(Collectors.toMap(ThreadReading::id, ThreadReading::cpuNanos));
    var byThread = new HashMap<String, Long>();
    for (var thread : after) {
      // Linux truncates thread names, so Java's names are preferred.
      byThread.merge(role(names.getOrDefault(thread.id(), thread.name())),
          thread.cpuNanos() - start.getOrDefault(thread.id(), 0L), Long::sum);
    }
    var byStage = samples.stream()
        .collect(Collectors.groupingBy(sample -> Stages.of(sample.classes()), Collectors.counting()));
    return new CpuBreakdown(byThread, byStage);
  }

  /** A thread's name without the numbers of this member, group or thread. */
  static String role(String name) {
    var ratis = name.replaceFirst("^.*@group-[^-]*-", "");
    return ratis.replaceAll("-[0-9a-f]*\\d[0-9a-f]*(?=-|$)", "");
  }

  Table threads(long operations) {
    return table("thread", byThread, operations, byThread.values().stream().mapToLong(Long::longValue).sum());
  }

  /** Returns the shares of the stages, which cover only Java threads. */
  Table stages() {
    return table("stage (Java threads only)", byStage, 0, byStage.values().stream().mapToLong(Long::longValue).sum());
  }

  private static Table table(String title, Map<String, Long> parts, long operations, long all) {
    var head = operations == 0 ? List.of(title, "%") : List.of(title, "%", "us/op");
    var rows = parts.entrySet().stream().filter(part -> part.getValue() >= MIN_SHARE * all)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
        .map(part -> {
          var share = "%.1f".formatted(100.0 * part.getValue() / all);
          return operations == 0 ? List.of(part.getKey(), share)
              : List.of(part.getKey(), share, "%.1f".formatted(part.getValue() / 1e3 / operations));
        }).toList();
    return new Table(head, rows);
  }
}
