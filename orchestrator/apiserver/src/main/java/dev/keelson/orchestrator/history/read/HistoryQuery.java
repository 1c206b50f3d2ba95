package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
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
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.user.User;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One request's reading of the history. Throws refusals. */
final class HistoryQuery {
  /** Of one object, of a feed, and of a state. */
  static final int VERSIONS_MAX = 5_000;

  private static final Comparator<Version> NEWEST_FIRST = Comparator.comparingLong(Version::revision).reversed();

  private final HistoryLog log;
  private final Registry registry;
  private final Visibility visibility;

  /** @param more whether the result was cut */
  record Result(List<Version> versions, boolean more) {}

  HistoryQuery(HistoryLog log, Registry registry, Access access, User user) {
    this.log = log;
    this.registry = registry;
    this.visibility = new Visibility(access, user,
        name -> current(new ObjectName("", "namespaces", "", name)).map(Current::summary));
  }

  Result versions(ObjectName asked) {
    var visible = timeline(asked).newestFirst().stream().filter(version -> visibility.reaches("get", version)).toList();
    return new Result(visible.stream().limit(VERSIONS_MAX).toList(), visible.size() > VERSIONS_MAX);
  }

  ObjectNode object(ObjectName asked, long revision) {
    var timeline = timeline(asked);
    var what = "revision " + revision + " of " + asked.qualified() + " " + GoQuote.quote(asked.name());
    if (timeline.newestFirst().stream()
        .noneMatch(version -> version.revision() == revision && visibility.reaches("get", version))) {
      throw new Refusal(Reason.NOT_FOUND, what + " is not in the history: it has expired, or never existed");
    }
    return timeline.body(revision).orElseThrow(() -> new Refusal(Reason.NOT_FOUND,
        "the content of " + what + " was not kept: the next change was not recorded, or cannot be decrypted"));
  }

  /** @param namespace empty for the whole cluster */
  Result changes(String namespace, long fromMillis, int limit) {
    var newest = new Newest<>(limit, Version::revision);
    scan(fromMillis, object -> isIn(namespace, object) && visibility.mayList(object), entry -> {
      var version = Version.of(entry);
      if (visibility.reaches("list", version)) {
        newest.add(version);
      }
    });
    return new Result(newest.stream().filter(version -> visibility.reaches("list", version)).sorted(NEWEST_FIRST)
        .toList(), newest.hasMore() || visibility.isExhausted());
  }

  /** The version of each object that existed at a time. */
  Result state(String namespace, long millis, Predicate<Resource> covered) {
    var state = new PastState(millis, VERSIONS_MAX);
    for (var resource : registry.stored()) {
      if (covered.test(resource) && (namespace.isEmpty() || resource.namespaced())) {
        addCurrent(resource, namespace, state);
      }
    }
    // After the objects, so that each change which they show is found.
    scan(0, object -> isIn(namespace, object) && visibility.mayList(object), state::add);
    var visible = state.versions().filter(version -> visibility.reaches("list", version)).sorted(NEWEST_FIRST).toList();
    return new Result(visible.stream().limit(VERSIONS_MAX).toList(),
        visible.size() > VERSIONS_MAX || state.isFull() || visibility.isExhausted());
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

  private Timeline timeline(ObjectName asked) {
    visibility.requireGet(asked);
    var object = stored(asked).map(resource -> new ObjectName(resource.group(), resource.plural(), asked.namespace(),
        asked.name())).orElse(asked);
    var current = current(asked);
    var entries = new Newest<Entry>(VERSIONS_MAX, entry -> entry.change().revision());
    scan(0, object::equals, entries::add);
    return new Timeline(log, object, entries.stream().toList(), current);
  }

  private void scan(long fromMillis, Predicate<ObjectName> wanted, Consumer<Entry> visitor) {
    log.scan(fromMillis, key -> key.object().isNamespace() || wanted.test(key.object()), entry -> {
      visibility.notice(entry);
      if (wanted.test(entry.key().object())) {
        visitor.accept(entry);
      }
    });
  }

  private Optional<Current> current(ObjectName name) {
    return stored(name).flatMap(resource -> log.store().get(StoredObjects.key(resource, name.namespace(), name.name()))
        .object().map(StoredObjects::tree).map(object -> new Current(object, Summary.of(resource, object))));
  }

  /** Empty if the resource is no longer defined; its history can still be read. */
  private Optional<Resource> stored(ObjectName name) {
    var found = Stream.concat(registry.stored().stream(), registry.all().filter(Resource::isStored))
        .filter(resource -> resource.group().equals(name.group()) && resource.plural().equals(name.resource()))
        .findFirst().map(registry::stored);
    // Otherwise a role in any namespace would open a cluster-scoped object.
    if (found.isPresent() && found.get().namespaced() == name.namespace().isEmpty()) {
      throw Refusals.badRequest(name.qualified() + (found.get().namespaced()
          ? " are namespaced: set the parameter namespace" : " are cluster-scoped: omit the parameter namespace"));
    }
    return found;
  }

  private static boolean isIn(String namespace, ObjectName object) {
    return namespace.isEmpty() || namespace.equals(object.namespace());
  }
}
