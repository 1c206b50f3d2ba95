package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The cluster's state at each census, from the beginning of the first episode to the end of the last. */
final class History {
  private final NavigableMap<Long, ObservedState> moments = new TreeMap<>();
  final long begin;
  final long end;

  History(Records records) {
    ObservedState.allOf(records).forEach(moment -> moments.put(moment.time(), moment));
    begin = records.episodes().getFirst().begin();
    end = records.episodes().getLast().end();
  }

  Collection<ObservedState> all() {
    return between(begin, end);
  }

  /** Returns the moments in a range and the nearest on each side, since a change can occur anywhere between two. */
  Collection<ObservedState> between(long from, long to) {
    var first = moments.floorKey(from);
    var last = moments.ceilingKey(to);
    return moments.subMap(first == null ? from : first, true, last == null ? to : last, true).values();
  }

  /** Whether a replica stopped during this time while its machine kept running. */
  boolean hasStopped(App app, long from, long to) {
    var period = List.copyOf(between(from, to));
    return period.stream().flatMap(moment -> moment.census().replicas().stream())
        .anyMatch(replica -> replica.app() == app && !period.getLast().census().replicas().contains(replica)
            && period.stream().anyMatch(moment -> moment.runs(replica.machine())
                && !moment.census().replicas().contains(replica)));
  }

  boolean contains(long time) {
    return begin <= time && time <= end;
  }
}
