package dev.keelson.orchestrator.operations.volume;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What commands have reported as saved, in the true order. It goes back with a restore of the cluster. */
record Ledger(List<Entry> entries, Map<String, Set<String>> origins) {
  /** The origins are the other volumes whose backups had been restored into this one. */
  record Entry(String claim, String volume, String snapshot, Instant time, String data, Set<String> origins) {}

  Ledger copy() {
    return new Ledger(new ArrayList<>(entries), new HashMap<>(origins));
  }

  void saved(String claim, String volume, String snapshot, Instant time, String data) {
    entries.add(new Entry(claim, volume, snapshot, time, data, origins.getOrDefault(volume, Set.of())));
  }

  void restored(String volume, Entry from) {
    origins.merge(volume, Set.of(from.volume()), (a, b) -> Stream.concat(a.stream(), b.stream())
        .collect(Collectors.toSet()));
  }

  /** The last backup of each volume. */
  List<Entry> newest() {
    var last = new LinkedHashMap<String, Entry>();
    entries.forEach(entry -> last.put(entry.volume(), entry));
    return List.copyOf(last.values());
  }

  Optional<Entry> newest(String volume) {
    return newest().stream().filter(entry -> entry.volume().equals(volume)).findAny();
  }

  /** What a user may mean by the newest backup of a claim that has this volume now. */
  List<Entry> meanings(String claim, String volume) {
    var own = newest().stream().filter(entry -> entry.claim().equals(claim)).toList();
    return own.stream().filter(entry -> entry.volume().equals(volume)
        || own.stream().noneMatch(later -> !later.equals(entry) && later.origins().contains(entry.volume()))).toList();
  }
}
