package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the agents to back up the chosen volumes, one group at a time, and adds the snapshots to the catalog. */
public record Copier(RestClient client, VolumeSettings settings, VolumeBackups.CopyRequest round, InstantSource clock,
    Consumer<String> progress) {
  private static final int NAMES_MAX = 10;

  /** See {@link VolumeBackups#copy}. */
  public Optional<String> run() throws InterruptedException {
    var chosen = LocalClaim.list(client).stream().filter(each -> settings.includes(each.claim())).toList();
    if (chosen.isEmpty()) {
      progress.accept("No local volume matches --backup-volumes.");
      return Optional.empty();
    }
    var known = new Catalog(client).all().stream()
        .collect(Collectors.toMap(BackupRecord::volume, record -> record, (first, _) -> first));
    var due = interleaveNamespaces(LocalClaim.groups(client, chosen).stream().filter(group -> !group.stream()
        .allMatch(claim -> recordOf(claim, known).filter(this::hasReusableCopy).isPresent())).toList());
    Repository repository;
    try {
      repository = due.isEmpty() ? Repository.NONE : settings.s3().repository(settings.base());
    } catch (IOException | UserError failed) {
      return Optional.of(names(due.stream().flatMap(List::stream).toList()) + ": " + Jobs.cause(failed));
    }
    var lacking = new LinkedHashMap<String, List<LocalClaim>>();
    var mount = known.values().stream().flatMap(this::copies).filter(copy -> !copy.mount().isEmpty())
        .max(Comparator.comparingLong(BackupCopy::revision)).map(BackupCopy::mount).orElse("");
    for (var group : due) {
      // A pod that cannot be scheduled may name claims on several nodes.
      for (var part : group.stream().collect(Collectors.groupingBy(LocalClaim::node)).values()) {
        try {
          mount = copy(part, mount, repository).orElse(mount);
        } catch (IOException | UserError | Refusal | Unreachable failed) {
          var cause = Jobs.cause(failed);
          lacking.computeIfAbsent(cause, _ -> new ArrayList<>()).addAll(part);
          progress.accept("Failed to back up " + names(part) + ": " + cause);
        }
      }
    }
    return summary(lacking);
  }

  /** Summarizes the failed claims, which are keyed by cause. Quotes only the first cause, because each can be long. */
  private static Optional<String> summary(Map<String, List<LocalClaim>> lacking) {
    var others = lacking.values().stream().skip(1).flatMap(List::stream).toList();
    var rest = others.isEmpty() ? "" : " (" + others.size() + " more failed for "
        + (lacking.size() == 2 ? "another cause, which is" : "other causes, which are") + " in the log: "
        + names(others) + ")";
    return lacking.entrySet().stream().findFirst().map(first -> names(first.getValue()) + ": " + first.getKey() + rest);
  }

  /** Keeps a namespace with many slow volumes from delaying all others. */
  private static List<List<LocalClaim>> interleaveNamespaces(List<List<LocalClaim>> groups) {
    var counts = new HashMap<String, Integer>();
    var turns = new TreeMap<Integer, List<List<LocalClaim>>>();
    for (var group : groups) {
      int turn = counts.merge(group.getFirst().key().namespace(), 1, Integer::sum);
      turns.computeIfAbsent(turn, _ -> new ArrayList<>()).add(group);
    }
    return turns.values().stream().flatMap(List::stream).toList();
  }

  private static Optional<BackupRecord> recordOf(LocalClaim claim, Map<String, BackupRecord> known) {
    return Optional.ofNullable(known.get(claim.volume().name()));
  }

  /** Whether a copy is newer than the last good backup, judged by revision. The clock only limits the copy's age. */
  private boolean hasReusableCopy(BackupRecord record) {
    return copies(record).filter(copy -> copy.server().equals(round.owner())).limit(1).anyMatch(copy -> {
      var time = Instant.parse(copy.time());
      return !round.since().includes(copy) && time.isAfter(round.since().time()) && !time.isAfter(clock.instant())
          && !record.isLost(copy);
    });
  }

  private Stream<BackupCopy> copies(BackupRecord record) {
    return record.copies().stream().filter(copy -> copy.base().equals(settings.base()));
  }

  /**
   * Backs up one group. Takes the known {@link RepositoryOptions#mount}, and returns the one that the node reported.
   */
  private Optional<String> copy(List<LocalClaim> group, String mount, Repository repository)
      throws IOException, InterruptedException {
    var node = group.getFirst().node();
    var catalog = new Catalog(client);
    var items = new ArrayList<JobItem>();
    for (var claim : group) {
      requireNotMoving(claim);
      items.add(item(claim, catalog, mount));
    }
    var results = new Agents(client).run(node, Jobs.create(Job.Kind.BACKUP, items, repository), settings.timeout(),
        line -> progress.accept(names(group) + ": " + line)).results();
    // Whole seconds, like the time of the store's backup, which must not appear to be earlier.
    var time = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    long revision = catalog.revision();
    var ownMount = Optional.ofNullable(results.get("mountPoint")).filter(point -> point.startsWith("/"))
        .map(Agents::printable);
    for (var claim : group) {
      var snapshot = results.getOrDefault(claim.volume().name(), "");
      if (!snapshot.matches("[0-9a-f]{8,64}")) {
        throw new UserError("node " + node + " reported no snapshot; see the log of its agent");
      }
      var used = results.getOrDefault(claim.volume().name() + ".bytes", "");
      catalog.add(claim.volume(), Map.copyOf(claim.claim().metadata().labels()), new BackupCopy(snapshot, time,
          settings.base(), round.owner(), node, claim.bytes(), round.owner().equals(VolumeBackups.PINNED), revision,
          used.matches("\\d{1,18}") ? Long.valueOf(used) : null, ownMount.orElse("")));
      progress.accept("Backed up " + claim.key() + " as snapshot " + snapshot + " (pods paused for "
          + results.getOrDefault("pauseMillis", "0") + " ms)");
    }
    if (!results.getOrDefault("warning", "").isEmpty()) {
      progress.accept("Warning: " + results.get("warning"));
    }
    if (ServerJobs.areNeeded(client, settings.base())) {
      forgetLeftovers(group, repository);
    }
    return ownMount;
  }

  /** Deletes the intermediate snapshots in the node's place. After a failure, they merely take space. */
  private void forgetLeftovers(List<LocalClaim> group, Repository repository) throws InterruptedException {
    var catalog = new Catalog(client);
    var items = group.stream().map(claim -> item(claim, catalog, "")).toList();
    try {
      var _ = ServerJobs.run(Jobs.create(Job.Kind.FORGET_ATTEMPT, items, repository), settings.timeout());
    } catch (IOException failed) {
      progress.accept("Warning: failed to forget intermediate snapshots of " + names(group) + ": "
          + Jobs.cause(failed));
    }
  }

  /** Throws if the record is malformed, because the node would take its snapshots for leftovers. */
  private JobItem item(LocalClaim claim, Catalog catalog, String mount) {
    var name = claim.volume().name();
    var record = catalog.find(name);
    var copies = record.stream().flatMap(this::copies).toList();
    var parent = copies.stream().filter(copy -> copy.node().equals(claim.node())).limit(1).map(BackupCopy::snapshot)
        .toList();
    var elsewhere = record.stream().flatMap(known -> known.copies().stream())
        .filter(copy -> !copy.base().equals(settings.base())).map(BackupCopy::snapshot).toList();
    return new JobItem(name, claim.bytes(), LocalStorage.isSized(claim.volume()), name, catalog.password(name), parent)
        .with(new RepositoryOptions(copies.stream().map(BackupCopy::snapshot).toList(), round.attempt(),
            record.map(known -> known.audit(settings.base()).reread()).orElse(""), true, elsewhere, mount));
  }

  /** Reads the volume again, because the groups before it may have taken hours. */
  private void requireNotMoving(LocalClaim claim) {
    var volume = client.get(PersistentVolume.TYPE, ObjectKey.of(claim.volume()));
    if (LocalClaim.blockingTransfer(volume).isPresent()
        || !PersistentVolumes.localNode(volume).equals(Optional.of(claim.node()))) {
      throw new UserError(claim.key() + " is being moved or restored; take another backup afterwards");
    }
  }

  private static String names(List<LocalClaim> claims) {
    return claims.stream().limit(NAMES_MAX).map(claim -> claim.key().toString()).collect(Collectors.joining(", "))
        + (claims.size() > NAMES_MAX ? " and " + (claims.size() - NAMES_MAX) + " more" : "");
  }
}
