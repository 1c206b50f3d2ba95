package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.apply.Applier;
import dev.keelson.orchestrator.client.apply.Inventories;
import dev.keelson.orchestrator.client.apply.ServedKinds;
import dev.keelson.orchestrator.operations.manifests.FileState.Phase;
import dev.keelson.orchestrator.operations.manifests.TrackedFile.Absent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Reconciles the cluster with this server's directory, in passes. Only the worker "manifests" uses it. */
final class Reconciler {
  private final ApiClient client;
  private final FileInventory.Holder self;
  private final Supplier<Set<String>> members;
  private final FileEvents events;
  private final InstantSource clock;
  private final Map<String, TrackedFile> files = new TreeMap<>();
  private List<FileState> states = List.of();

  /** @param members the ids of the current members */
  Reconciler(ApiClient client, FileInventory.Holder self, Supplier<Set<String>> members, FileEvents events,
      InstantSource clock) {
    this.client = client;
    this.self = self;
    this.members = members;
    this.events = events;
    this.clock = clock;
  }

  static Inventories inventories(ApiClient client) {
    return new Inventories(client, "manifest");
  }

  /** Throws if the inventories cannot be read. All files are claimed before any is pruned, so objects can move. */
  List<FileState> reconcile(DirectoryScan previous, DirectoryScan scan) {
    var copies = new FileInventories(inventories(client), self, members);
    var pass = new Pass(Applier.ofDirectory(client), new ServedKinds(client), copies, new OpenFiles(), events, clock);
    track(previous, scan, copies.ownPaths());
    // Failing files go last, because they may be slow.
    var ordered = files.values().stream().sorted(Comparator.comparing(TrackedFile::hasFailed)).toList();
    ordered.forEach(file -> file.claim(pass));
    copies.read();
    var orphans = copies.sweepOrphans();
    ordered.forEach(file -> file.apply(pass));
    var pruning = new Pruning(pass,
        id -> files.values().stream().filter(file -> file.mentions(id)).map(TrackedFile::path).findFirst());
    boolean hasUnread = ordered.stream()
        .anyMatch(file -> !file.isRead() && scan.files().containsKey(file.path()) && !scan.isSkipped(file.path()));
    ordered.forEach(file -> file.prune(pass, pruning, hasUnread ? Limits.PRUNE_DELAY_MAX : Limits.PRUNE_DELAY));
    return report(previous, scan, orphans);
  }

  private void track(DirectoryScan previous, DirectoryScan scan, Set<String> recorded) {
    var paths = new TreeSet<>(scan.files().keySet());
    paths.addAll(recorded);
    files.keySet().retainAll(paths);
    for (var path : paths) {
      var found = presenceOf(scan, path);
      var presence = found.equals(presenceOf(previous, path)) ? found : Absent.UNKNOWN;
      files.compute(path, (_, file) ->
          file != null && file.presence().equals(presence) ? file : new TrackedFile(path, presence, clock.instant()));
    }
  }

  private static TrackedFile.Presence presenceOf(DirectoryScan scan, String path) {
    if (scan.isSkipped(path)) {
      return Absent.SKIPPED;
    }
    var stamp = scan.files().get(path);
    return stamp != null ? new TrackedFile.Present(stamp) : scan.isUnknown(path) ? Absent.UNKNOWN : Absent.REMOVED;
  }

  private List<FileState> report(DirectoryScan previous, DirectoryScan scan, List<FileInventory> orphans) {
    var byPath = new TreeMap<String, FileState>();
    files.values().forEach(file -> file.state(clock.instant()).ifPresent(state -> byPath.put(file.path(), state)));
    scan.unusable().forEach((path, cause) -> {
      if (previous.unusable().containsKey(path) && !scan.isSkipped(path)) {
        byPath.put(path, new FileState(path, Phase.FAILED, cause));
      }
    });
    var next = new ArrayList<>(byPath.values());
    orphans.forEach(orphan -> next.add(new FileState(orphan.path(), Phase.ORPHANED, "only " + orphan.holder().server()
        + " had this file, before it was removed, reinstalled or restored; its objects are kept. Put the file on a"
        + " server, or delete the Secret " + Inventories.NAMESPACE + "/" + orphan.name() + " to forget it")));
    next.stream().filter(state -> !states.contains(state)).forEach(events::reportState);
    states = List.copyOf(next);
    return states;
  }

  /** Whether another pass is needed even if nothing changes. */
  boolean isUnfinished() {
    return files.values().stream().anyMatch(TrackedFile::isUnfinished);
  }

  /** Whether the next pass should run without backoff, because a file has changed recently. */
  boolean isUrgent(Instant now) {
    return files.values().stream().anyMatch(file -> file.isUnfinished() && file.isRecent(now));
  }
}
