package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A share with a restic repository for each volume, and what agents do with it. A volume's data is one string, which
 * the snapshots of equal data share. The agents know of no mount, so only the jobs can tell them of a missing one.
 */
final class ModelRepositories {
  /** Data that the index names. A corrupt file is found only by reading it. */
  enum Pack { GOOD, MISSING, CORRUPT }

  /** The data of each snapshot by its id, and the state of each data. */
  record Repo(Map<String, String> snapshots, Map<String, Pack> packs) {}

  final Map<String, Repo> share = new HashMap<>();
  boolean isMounted = true;

  private final Map<String, Repo> belowMountPoint = new HashMap<>();
  private int snapshots;

  private Map<String, Repo> visible() {
    return isMounted ? share : belowMountPoint;
  }

  /** Empty if the snapshot is gone or damaged. */
  Optional<String> read(String volume, String snapshot) {
    return Optional.ofNullable(visible().get(volume)).flatMap(repo -> Optional.ofNullable(repo.snapshots.get(snapshot))
        .filter(data -> repo.packs.get(data) == Pack.GOOD));
  }

  /** Takes the first candidate that exists, as an agent does, even if it is damaged. */
  Optional<ModelAgent.Snapshot> restore(JobItem item) {
    return present(item.origin(), item.snapshots()).stream().findFirst()
        .flatMap(id -> read(item.origin(), id).map(data -> new ModelAgent.Snapshot(id, data)));
  }

  /** Runs a job BACKUP, CHECK or FORGET. */
  JobState run(Job job, UnaryOperator<String> dataOfVolume) {
    var results = new HashMap<String, String>();
    for (var item : job.items()) {
      var result = switch (job.kind()) {
        case BACKUP -> backUp(item, dataOfVolume.apply(item.volume()));
        case FORGET -> forget(item);
        default -> Optional.of(RecordJson.write(check(item, item.handling().repair())).toString());
      };
      if (result.isEmpty()) {
        return new JobState(JobState.State.FAILED, job.kind() + " failed", Map.of());
      }
      results.put(item.volume(), result.get());
    }
    return new JobState(JobState.State.DONE, "", results);
  }

  private Optional<String> backUp(JobItem item, String data) {
    if (data.isEmpty() || (!visible().containsKey(item.volume()) && !item.snapshots().isEmpty())) {
      return Optional.empty();
    }
    var repo = visible().computeIfAbsent(item.volume(), _ -> new Repo(new HashMap<>(), new HashMap<>()));
    var _ = check(item, true);
    snapshots++;
    var id = "%08x".formatted(snapshots);
    repo.packs.putIfAbsent(data, Pack.GOOD);
    repo.snapshots.put(id, data);
    return Optional.of(id);
  }

  private Optional<String> forget(JobItem item) {
    var repo = visible().get(item.volume());
    if (repo == null || !repo.snapshots.keySet().containsAll(item.handling().kept())) {
      return Optional.empty();
    }
    item.snapshots().forEach(repo.snapshots::remove);
    repo.packs.keySet().retainAll(repo.snapshots.values());
    return Optional.of("");
  }

  private CheckResult check(JobItem item, boolean repairs) {
    var repo = visible().get(item.volume());
    if (repo == null) {
      return new CheckResult(List.of(), "the repository has vanished", "", false);
    }
    boolean findsCorruption = !item.handling().read().isEmpty() && repo.packs.containsValue(Pack.CORRUPT);
    if (!repairs && (findsCorruption || repo.packs.containsValue(Pack.MISSING))) {
      return new CheckResult(List.of(), "damaged", findsCorruption ? RepositoryOptions.ALL_DATA : "", false);
    }
    repo.packs.values().removeIf(pack -> pack == Pack.MISSING || (findsCorruption && pack == Pack.CORRUPT));
    var intact = present(item.volume(), item.snapshots()).stream()
        .filter(id -> repo.packs.containsKey(repo.snapshots.get(id))).toList();
    return new CheckResult(intact, repo.packs.keySet().containsAll(repo.snapshots.values()) ? "" : "damaged", "",
        false);
  }

  List<String> present(String volume, List<String> ids) {
    var repo = visible().get(volume);
    return ids.stream().filter(id -> repo != null && repo.snapshots.containsKey(id)).toList();
  }
}
