package dev.keelson.orchestrator.controller.job;

import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A set of completion indexes. As text, it is sorted, with ranges for three or more in a row: {@code 0,1,3-7}. It is
 * kept as ranges, because users choose the indexes: a bit for each could take 256 MB. Immutable.
 */
final class IndexSet {
  static final IndexSet NONE = new IndexSet(List.of());

  private record Range(int first, int last) {
    @Override
    public String toString() {
      return first == last ? Integer.toString(first) : first + (last == first + 1 ? "," : "-") + last;
    }
  }

  /** The ranges by their first index. No two overlap or touch. */
  private final NavigableMap<Integer, Range> ranges = new TreeMap<>();

  private IndexSet(List<Range> parts) {
    parts.stream().sorted(comparingInt(Range::first)).forEachOrdered(part -> {
      var previous = ranges.lastEntry();
      var joined = previous != null && part.first() - 1 <= previous.getValue().last()
          ? new Range(previous.getKey(), Math.max(previous.getValue().last(), part.last())) : part;
      ranges.put(joined.first(), joined);
    });
  }

  /** Parses the text form. Skips malformed parts and indexes from {@code limit} on. */
  static IndexSet parse(String text, int limit) {
    var parts = new ArrayList<Range>();
    for (var range : text.split(",", -1)) {
      int dash = range.indexOf('-');
      int first = number(dash < 0 ? range : range.substring(0, dash));
      int last = dash < 0 ? first : number(range.substring(dash + 1));
      if (first >= 0 && last >= first && first < limit) {
        parts.add(new Range(first, Math.min(last, limit - 1)));
      }
    }
    return new IndexSet(parts);
  }

  private static int number(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException malformed) {
      return -1;
    }
  }

  static IndexSet of(Collection<Integer> indexes) {
    return new IndexSet(indexes.stream().map(index -> new Range(index, index)).toList());
  }

  IndexSet union(IndexSet others) {
    return new IndexSet(Stream.concat(ranges.values().stream(), others.ranges.values().stream()).toList());
  }

  IndexSet intersect(IndexSet others) {
    var common = new ArrayList<Range>();
    for (var own : ranges.values()) {
      int from = requireNonNullElse(others.ranges.floorKey(own.first()), own.first());
      others.ranges.subMap(from, true, own.last(), true).values().stream()
          .filter(other -> other.last() >= own.first())
          .map(other -> new Range(Math.max(own.first(), other.first()), Math.min(own.last(), other.last())))
          .forEach(common::add);
    }
    return new IndexSet(common);
  }

  boolean has(int index) {
    return firstMissingFrom(index) != index;
  }

  private long firstMissingFrom(long index) {
    var before = ranges.floorEntry((int) index);
    return before == null ? index : Math.max(index, before.getValue().last() + 1L);
  }

  int total() {
    return ranges.values().stream().mapToInt(range -> range.last() - range.first() + 1).sum();
  }

  /** Returns up to {@code count} of the lowest indexes below {@code limit} that are not in this set. */
  List<Integer> missing(int count, int limit) {
    var free = new ArrayList<Integer>();
    for (long next = firstMissingFrom(0); next < limit && free.size() < count; next = firstMissingFrom(next + 1)) {
      free.add((int) next);
    }
    return free;
  }

  String text() {
    return ranges.values().stream().map(Range::toString).collect(joining(","));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof IndexSet set && ranges.equals(set.ranges);
  }

  @Override
  public int hashCode() {
    return ranges.hashCode();
  }

  @Override
  public String toString() {
    return text();
  }
}
