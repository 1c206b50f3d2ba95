package dev.keelson.agent.network.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Merges the port ranges of one protocol, because the kernel's sets reject overlaps. Not thread-safe. */
final class PortRanges {
  private record Range(int first, int last) {}

  private final List<Range> ranges = new ArrayList<>();

  void add(int first, int last) {
    ranges.add(new Range(first, last));
  }

  /** Returns an nftables set such as {@code { 80, 8000-8100 }}. */
  @Override
  public String toString() {
    var merged = new ArrayList<Range>();
    for (var range : ranges.stream().sorted(Comparator.comparingInt(Range::first)).toList()) {
      if (!merged.isEmpty() && range.first() <= merged.getLast().last() + 1) {
        var before = merged.removeLast();
        merged.add(new Range(before.first(), Math.max(before.last(), range.last())));
      } else {
        merged.add(range);
      }
    }
    return merged.stream().map(range -> range.first() == range.last()
        ? Integer.toString(range.first()) : range.first() + "-" + range.last())
        .collect(Collectors.joining(", ", "{ ", " }"));
  }
}
