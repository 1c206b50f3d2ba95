package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The versions of one object, and where each is stored. */
final class Timeline {
  private final NavigableMap<Long, Version> versions = new TreeMap<>();
  private final Map<Long, Supplier<Optional<ObjectNode>>> bodies = new HashMap<>();

  /** The object as it is stored now. */
  record Current(ObjectNode object, Summary summary) {}

  /** @param current read before the entries, so it may be older than the last of them */
  Timeline(HistoryLog log, ObjectName object, Collection<Entry> entries, Optional<Current> current) {
    var last = Optional.<Entry>empty();
    for (var entry : entries.stream().sorted(Comparator.comparingLong(each -> each.change().revision())).toList()) {
      var change = entry.change();
      if (change.replaced().isPresent()) {
        add(Version.found(object, change.replaced().get(), last), () -> log.replaced(entry.key()));
      }
      boolean deleted = change.operation() == Operation.DELETE;
      add(Version.of(entry), deleted ? () -> log.replaced(entry.key()) : Optional::empty);
      last = Optional.of(entry);
    }
    long newest = last.map(entry -> entry.change().revision()).orElse(0L);
    if (current.isPresent() && current.get().summary().revision() >= newest) {
      add(Version.found(object, current.get().summary(), last), () -> current.map(Current::object));
    }
  }

  private void add(Version version, Supplier<Optional<ObjectNode>> body) {
    versions.put(version.revision(), version);
    bodies.put(version.revision(), body);
  }

  Collection<Version> newestFirst() {
    return versions.descendingMap().values();
  }

  /** With the last status that the version had, unless changes of the status are recorded. */
  Optional<ObjectNode> body(long revision) {
    var body = bodies.getOrDefault(revision, Optional::empty).get();
    body.ifPresent(object -> ApiObject.of(object).editMetadata().setResourceVersion(Long.toString(revision)));
    return body;
  }
}
