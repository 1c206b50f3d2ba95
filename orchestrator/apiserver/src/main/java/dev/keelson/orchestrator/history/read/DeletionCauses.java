package dev.keelson.orchestrator.history.read;

import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Traces a controller's deletion back to the request that led to it. One request's thread uses an instance. */
final class DeletionCauses {
  private static final int REQUESTS_MAX = 20_000;

  /** Only the deleted version names its owners, and reading one is a request to the store. */
  private static final int READS_MAX = 200;

  private final HistoryLog log;
  private final Visibility visibility;
  private final SequencedMap<String, Entry> requestsByUid = new LinkedHashMap<>();
  /** The UIDs of namespaces, by name and revision. */
  private final Map<String, NavigableMap<Long, String>> namespaceUids = new HashMap<>();
  private final Map<Long, List<String>> ownerUids = new HashMap<>();
  private long firstByPerson = Long.MAX_VALUE;

  DeletionCauses(HistoryLog log, Visibility visibility) {
    this.log = log;
    this.visibility = visibility;
  }

  void observe(Entry entry) {
    var change = entry.change();
    if (entry.key().object().isNamespace()) {
      namespaceUids.computeIfAbsent(entry.key().object().name(), _ -> new TreeMap<>())
          .put(change.revision(), change.result().uid());
    }
    if (Changes.requestsDeletion(entry)) {
      requestsByUid.put(change.result().uid(), entry);
      if (requestsByUid.size() > REQUESTS_MAX) {
        requestsByUid.pollFirstEntry();
      }
      if (Changes.isByPerson(entry)) {
        firstByPerson = Math.min(firstByPerson, change.revision());
      }
    }
  }

  /** Adds the cause if the version requests or completes a deletion that a user's deletion triggered. */
  Version withCause(Version version) {
    boolean completes = version.change().filter(change -> change.operation() == Operation.DELETE).isPresent();
    return Optional.ofNullable(requestsByUid.get(version.summary().uid()))
        .filter(request -> completes || request.change().revision() == version.revision()).flatMap(this::root)
        .filter(root -> root.change().revision() < version.revision() && visibility.shows(root))
        .map(root -> version.causedBy(Version.of(root))).orElse(version);
  }

  private Optional<Entry> root(Entry request) {
    if (Changes.isByPerson(request)) {
      return Optional.of(request);
    }
    long revision = request.change().revision();
    if (revision < firstByPerson) {
      return Optional.empty();
    }
    return Optional.ofNullable(namespaceUids.get(request.key().object().namespace()))
        .map(uids -> uids.lowerEntry(revision)).flatMap(uid -> requestBefore(uid.getValue(), revision))
        .or(() -> owners(request).stream().flatMap(uid -> requestBefore(uid, revision).stream())
            .max(Changes.OLDEST_FIRST))
        .flatMap(this::root);
  }

  private Optional<Entry> requestBefore(String uid, long revision) {
    return Optional.ofNullable(requestsByUid.get(uid)).filter(request -> request.change().revision() < revision);
  }

  private List<String> owners(Entry request) {
    long revision = request.change().revision();
    if (ownerUids.size() >= READS_MAX) {
      return ownerUids.getOrDefault(revision, List.of());
    }
    return ownerUids.computeIfAbsent(revision, _ -> log.replaced(request.key()).stream()
        .flatMap(old -> ApiObject.of(old).metadata().ownerReferences().stream()).map(OwnerReference::uid).toList());
  }
}
