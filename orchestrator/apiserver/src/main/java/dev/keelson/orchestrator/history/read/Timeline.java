package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The versions of one object, and where each is stored. */
final class Timeline {
  private final ObjectName object;
  private final List<Entry> entries;
  private final Optional<Current> current;
  private final NavigableMap<Long, Version> versions = new TreeMap<>();
  private final Map<Long, Supplier<Optional<ObjectNode>>> bodies = new HashMap<>();

  /** The object as it is stored now. */
  record Current(ObjectNode object, Summary summary) {}

  /** {@code current} was read before the entries, so it may be older than the last of them. */
  Timeline(HistoryLog log, ObjectName object, Collection<Entry> entries, Optional<Current> current) {
    this.object = object;
    this.entries = entries.stream().sorted(Changes.OLDEST_FIRST).toList();
    this.current = current;
    var last = Optional.<Entry>empty();
    for (var entry : this.entries) {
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
      add(Version.found(object, current.get().summary(), last), this::live);
    }
  }

  private void add(Version version, Supplier<Optional<ObjectNode>> body) {
    versions.put(version.revision(), version);
    bodies.put(version.revision(), body);
  }

  Collection<Version> newestFirst() {
    return versions.descendingMap().values();
  }

  ObjectName object() {
    return object;
  }

  /** Names the object in messages. */
  String subject() {
    return object.qualified() + " " + GoQuote.quote(object.name())
        + (object.namespace().isEmpty() ? "" : " in the namespace " + GoQuote.quote(object.namespace()));
  }

  List<Entry> entries() {
    return entries;
  }

  Optional<ObjectNode> live() {
    return current.map(Current::object);
  }

  /** Returns a version's content, with its final status unless status changes are recorded. Throws a refusal. */
  ObjectNode body(long revision) {
    var body = bodies.getOrDefault(revision, Optional::empty).get().map(Metadata::shallowCopy)
        .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "the content of revision " + revision + " of " + subject()
            + " was not kept: the next change was not recorded, or cannot be decrypted"));
    ApiObject.of(body).editMetadata().setResourceVersion(Long.toString(revision));
    return body;
  }
}
