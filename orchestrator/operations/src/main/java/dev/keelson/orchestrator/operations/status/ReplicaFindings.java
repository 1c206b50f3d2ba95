package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Reports the copies of a replicated volume, and whether it would survive the loss of a machine. */
public final class ReplicaFindings {
  /** A new volume has no data to lose, so it is a problem only if it takes longer than this. */
  private static final Duration CREATION_TIME = Duration.ofMinutes(2);

  private ReplicaFindings() {}

  /** @param entry the volume's entry in the report */
  static void add(Report report, ObjectNode entry, PersistentVolume volume, Replicas replicas) {
    var claim = PersistentVolumes.claim(volume);
    boolean isNew = replicas.isBlank() && volume.metadata().creationTimestamp()
        .filter(created -> report.now().isBefore(created.plus(CREATION_TIME))).isPresent();
    var copies = entry.putArray("copies");
    replicas.copies().forEach(copy -> copies.addObject().put("node", copy.node()).put("state", replicas.state(copy)));
    var state = " (" + describe(replicas) + ").";
    var other = replicas.peerOf(replicas.primary());
    // The notification of a machine's outage then covers its copies.
    var machines = List.of(other.map(Replica::node).orElse(replicas.primary()));
    if (replicas.isFailing()) {
      report.problem(Health.DEGRADED, "VolumeCopyFailing", machines, "A copy of claim " + claim + " fails" + state);
    } else if (!replicas.isRedundant() && !replicas.copies().isEmpty() && !isNew) {
      report.problem(Health.DEGRADED, "VolumeNotRedundant", machines, "Claim " + claim + " does not have two current"
          + " copies" + state + (other.isEmpty() ? " Add a node with DRBD and room, on which its pods can run."
              : other.get().status().behindBytes() > 0 ? ""
              : " Both nodes must run, and reach each other on the TCP ports " + Replica.Endpoint.PORT_MIN + " to "
                  + Replica.Endpoint.PORT_MAX + "."));
    }
  }

  /** Returns a line such as {@code m1 Primary, m2 Syncing 40%}. */
  public static String describe(Replicas replicas) {
    return replicas.copies().stream().map(copy -> copy.node() + " " + replicas.state(copy)
            + (copy.status().problem().isEmpty() ? "" : " (" + copy.status().problem() + ")"))
        .collect(Collectors.joining(", "));
  }
}
