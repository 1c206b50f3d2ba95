package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The nodes that can be asked about snapshots. Only nodes that have or had a volume get its password.
 *
 * @param ready whether each node is up
 * @param homes the node of each local volume
 * @param busy the volumes whose data or repository a transfer uses
 * @param onServer whether {@link #SERVER} stands in for all nodes
 */
record SnapshotNodes(RestClient client, Map<String, Boolean> ready, Map<String, String> homes, Set<String> busy,
    boolean onServer) {
  /** This machine, by way of {@link ServerJobs}. No node can have that name. */
  static final String SERVER = "this server";

  /** Returns those that can repair and prune the repositories at that location. */
  static SnapshotNodes maintaining(RestClient client, String base) {
    return list(client, ServerJobs.areNeeded(client, base));
  }

  static SnapshotNodes list(RestClient client) {
    return list(client, false);
  }

  private static SnapshotNodes list(RestClient client, boolean onServer) {
    var ready = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages()).stream()
        .collect(Collectors.toMap(Node::name, node -> Agents.isUp(node)));
    var homes = new HashMap<String, String>();
    var busy = new HashSet<String>();
    for (var volume : client.list(PersistentVolume.TYPE, Selection.ALL)) {
      PersistentVolumes.localNode(volume).ifPresent(node -> homes.put(volume.name(), node));
      LocalClaim.blockingTransfer(volume).ifPresent(transfer -> busy.addAll(List.of(volume.name(), transfer.origin())));
    }
    return new SnapshotNodes(client, ready, homes, busy, onServer);
  }

  /** Returns the node that must have the snapshot: its writer, or else the volume's node. Empty if both are gone. */
  String of(String volume, BackupCopy copy) {
    if (onServer) {
      return SERVER;
    }
    return ready.containsKey(copy.node()) ? copy.node() : homes.getOrDefault(volume, "");
  }

  boolean isUp(String node) {
    return node.equals(SERVER) || ready.getOrDefault(node, false);
  }

  /** Runs a job to its end, and returns its results. */
  Map<String, String> run(String node, Job job, Duration timeout, Consumer<String> progress)
      throws IOException, InterruptedException {
    return node.equals(SERVER) ? ServerJobs.run(job, timeout)
        : new Agents(client).run(node, job, timeout, progress).results();
  }

  /** Runs a CHECK or REHEARSE job for one volume. */
  CheckResult runCheck(String node, Job job, Duration timeout, Consumer<String> progress)
      throws IOException, InterruptedException {
    var results = run(node, job, timeout, progress);
    try {
      var verdict = RecordJson.parse(results.getOrDefault(job.items().getFirst().volume(), ""), CheckResult.class);
      return new CheckResult(verdict.intact(), Agents.printable(verdict.problem()),
          RepositoryOptions.validPart(verdict.reread()), verdict.restored());
    } catch (IllegalArgumentException malformed) {
      throw new IOException("node " + node + " reported no result; see the log of its agent", malformed);
    }
  }
}
