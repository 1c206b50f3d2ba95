package dev.keelson.orchestrator.history;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.registry.ResourceKeys;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Objects of built-in resources on a store, with a history whose time and trimming the test controls. */
public final class RecordedObjects {
  public static final HistorySettings USUAL = new HistorySettings(Duration.ofHours(1), 64 << 20, Set.of());
  public static final HistorySettings OFF = new HistorySettings(Duration.ZERO, 0, Set.of());

  private static final ResourceKeys RESOURCES = new ResourceKeys();

  final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
  final HistoryLog log;
  final Trimmer trimmer;
  private final Recorder recorder;

  public RecordedObjects(ObjectStore store, HistorySettings settings) {
    log = new HistoryLog(store);
    trimmer = new Trimmer(store, settings, now::get);
    recorder = new Recorder(store, settings, trimmer, now::get);
  }

  public StoredObjects of(String plural) {
    var resource = RESOURCES.builtIn().stream().filter(each -> each.plural().equals(plural)).findFirst().orElseThrow();
    return new StoredObjects(log.store(), resource, recorder);
  }

  /** An object of any resource, with the value in an annotation. */
  public static ObjectNode object(String name, String value) {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("namespace", "default").put("name", name).put("uid", "uid-" + name)
        .putObject("annotations").put("value", value);
    return object;
  }

  public List<Entry> entries() {
    var entries = new ArrayList<Entry>();
    log.scan(0, _ -> true, entries::add);
    entries.sort(Comparator.comparingLong(entry -> entry.change().revision()));
    return entries;
  }

  /** The values of the versions that were replaced or deleted. */
  public List<String> replacedValues() {
    return entries().stream().flatMap(entry -> log.replaced(entry.key()).stream())
        .map(object -> object.at("/metadata/annotations/value").asText()).toList();
  }

  public Instant incompleteBefore() {
    return trimmer.incompleteBefore();
  }

  public Instant now() {
    return requireNonNull(now.get());
  }

  /** Marks the history as complete from now on, as a server does when it starts. */
  public Instant begin() {
    log.begin(now().toEpochMilli());
    return now();
  }

  public void pass(Duration time) {
    now.updateAndGet(before -> before.plus(time));
  }
}
