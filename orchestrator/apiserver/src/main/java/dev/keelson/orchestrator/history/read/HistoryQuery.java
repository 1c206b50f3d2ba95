package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.read.Timeline.Current;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Queries the history on behalf of a user. Throws {@code Refusal}. One request's thread uses an instance. */
final class HistoryQuery {
  static final int VERSIONS_MAX = 5_000;

  private static final Comparator<Version> NEWEST_FIRST = Comparator.comparingLong(Version::revision).reversed();

  private final HistoryLog log;
  private final Registry registry;
  private final LiveObjects live;
  private final Visibility visibility;
  private final DeletionCauses causes;

  /** The versions found, and whether the result was truncated. */
  record Result(List<Version> versions, boolean more) {}

  HistoryQuery(HistoryLog log, Registry registry, Access access, User user) {
    this.log = log;
    this.registry = registry;
    this.live = new LiveObjects(log.store(), registry);
    this.visibility = new Visibility(access, user, live::namespace);
    this.causes = new DeletionCauses(log, visibility);
  }

  UndoQuery undo() {
    return new UndoQuery(this, visibility, new StepReader(log, live, visibility));
  }

  Result versions(ObjectName requested) {
    var visible = timeline(requested).newestFirst().stream().filter(version -> visibility.coversVersion("get", version))
        .toList();
    return new Result(
        visible.stream().limit(VERSIONS_MAX).map(causes::withCause).toList(), visible.size() > VERSIONS_MAX);
  }

  ObjectNode object(ObjectName requested, long revision) {
    var timeline = timeline(requested);
    return timeline.body(version(timeline, revision).revision());
  }

  /** Throws a refusal unless the version exists and the user may read it. */
  Version version(Timeline timeline, long revision) {
    return timeline.newestFirst().stream()
        .filter(version -> version.revision() == revision && visibility.coversVersion("get", version)).findFirst()
        .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "revision " + revision + " of " + timeline.subject()
            + " is not in the history: it has expired, or never existed"));
  }

  /** @param namespace empty for the whole cluster */
  Result changes(String namespace, long fromMillis, int limit) {
    var newest = new Newest<>(limit, Version::revision);
    scanListed(namespace, fromMillis, entry -> {
      var version = Version.of(entry);
      if (visibility.coversVersion("list", version)) {
        newest.add(version);
      }
    });
    return new Result(newest.stream().filter(version -> visibility.coversVersion("list", version)).sorted(NEWEST_FIRST)
        .map(causes::withCause).toList(), newest.hasMore() || visibility.isExhausted());
  }

  /** Whether the user may list no resource in the namespace. It does not depend on what the namespace contains. */
  boolean isForbidden(String namespace) {
    return !namespace.isEmpty() && registry.stored().stream().filter(Resource::namespaced)
        .noneMatch(resource -> visibility.mayListAll(resource, namespace));
  }

  /** Returns the version of each object that existed at the given time. */
  Result state(String namespace, long millis, Predicate<Resource> covered) {
    var state = new PastState(millis, VERSIONS_MAX);
    for (var resource : registry.stored()) {
      if (covered.test(resource) && (namespace.isEmpty() || resource.namespaced())) {
        addCurrent(resource, namespace, state);
      }
    }
    // Read the history after the objects, so that it includes every change that they reflect.
    scan(0, object -> isIn(namespace, object) && visibility.mayList(object), state::add);
    var visible = state.versions().filter(version -> visibility.coversVersion("list", version)).sorted(NEWEST_FIRST)
        .toList();
    var shown = visible.stream().limit(VERSIONS_MAX)
        .map(version -> state.next(version.object()).map(causes::withCause).map(version::followedBy).orElse(version));
    return new Result(shown.toList(), visible.size() > VERSIONS_MAX || state.isFull() || visibility.isExhausted());
  }

  private void addCurrent(Resource resource, String namespace, PastState state) {
    var prefix = StoredObjects.prefix(resource) + (namespace.isEmpty() ? "" : namespace + "/");
    var any = new ObjectName(resource.group(), resource.plural(), namespace, "");
    var from = Optional.of(prefix);
    while (from.isPresent() && !state.isFull() && (!visibility.isExhausted() || visibility.mayList(any))) {
      from = StoreScan.page(log.store(), prefix, from.get(), stored -> {
        var object = StoredObjects.tree(stored);
        var name = ObjectName.of(resource, object);
        if (visibility.mayList(name)) {
          state.add(name, Summary.of(resource, object));
        }
      });
    }
  }

  Timeline timeline(ObjectName requested) {
    visibility.requireGet(requested);
    var object = live.stored(requested).map(resource -> new ObjectName(resource.group(), resource.plural(),
        requested.namespace(), requested.name())).orElse(requested);
    var current = live.current(requested);
    var entries = new Newest<Entry>(VERSIONS_MAX, entry -> entry.change().revision());
    // The cause of a deletion may be that of another object in the namespace.
    scan(0, other -> current.isEmpty() ? other.namespace().equals(object.namespace()) : other.equals(object), entry -> {
      if (entry.key().object().equals(object)) {
        entries.add(entry);
      }
    });
    return new Timeline(log, object, entries.stream().toList(), current);
  }

  /** Returns the timelines of many objects from one scan. The caller checks the permissions. */
  List<Timeline> timelines(Set<ObjectName> objects, Map<ObjectName, Current> current, long fromMillis) {
    var entries = new HashMap<ObjectName, List<Entry>>();
    scan(fromMillis, objects::contains,
        entry -> entries.computeIfAbsent(entry.key().object(), _ -> new ArrayList<>()).add(entry));
    return objects.stream().map(object -> new Timeline(
        log, object, entries.getOrDefault(object, List.of()), Optional.ofNullable(current.get(object)))).toList();
  }

  /** Visits the changes in a namespace, and of the Namespace itself, whose objects the user may list. */
  void scanListed(String namespace, long fromMillis, Consumer<Entry> visitor) {
    scan(fromMillis, object -> (namespace.isEmpty() || namespace.equals(Visibility.scope(object)))
        && visibility.mayList(object), visitor);
  }

  private void scan(long fromMillis, Predicate<ObjectName> wanted, Consumer<Entry> visitor) {
    log.scan(fromMillis, key -> key.object().isNamespace() || wanted.test(key.object()), entry -> {
      visibility.observe(entry);
      causes.observe(entry);
      if (wanted.test(entry.key().object())) {
        visitor.accept(entry);
      }
    });
  }

  private static boolean isIn(String namespace, ObjectName object) {
    return namespace.isEmpty() || namespace.equals(object.namespace());
  }
}
