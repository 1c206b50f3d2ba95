package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks whether the pods of a claim can start after its restore. It never refuses to recover lost data, which is
 * better on the wrong node than nowhere. It also lets a pod's claims be separated, because they are restored one at a
 * time.
 *
 * @param transfer the planned transfer, which has not begun yet
 */
record RestoreFit(RestClient client, ObjectKey claim, ClaimGroup group, List<Node> nodes, Transfer transfer) {
  private static final int NAMES_MAX = 10;

  /** Returns the warnings. Throws instead if the restore would stop pods that can stay where they are. */
  List<String> check(boolean othersFollow) throws IOException, InterruptedException {
    var target = transfer.target();
    boolean leaves = !target.equals(transfer.source()) && !group.pods().isEmpty();
    // A switch to a copy has no choice of the node.
    if (leaves && transfer.work() instanceof Transfer.Restore && isIntactAtSource()) {
      var obstacle = PodFit.read(client, nodes, group.pods()).obstacle(target);
      if (obstacle.isPresent()) {
        throw new IOException("did not restore " + claim + ": " + obstacle.get());
      }
    }
    var warnings = new ArrayList<String>();
    claimsElsewhere().filter(_ -> !othersFollow)
        .ifPresent(names -> warnings.add("the pods of " + claim + " also use " + names
        + ", and cannot start until all are on one node; restore those on " + target + " too, or run \"keelson volumes"
        + " move " + claim + " " + target + "\" if their nodes have the data"));
    if (leaves) {
      PodFit.readWithStopped(client, nodes, group.pods()).obstacle(target).ifPresent(warnings::add);
    }
    return warnings;
  }

  /** Names the other claims of the pods that will not be on the target. */
  private Optional<String> claimsElsewhere() {
    var names = group.volumes().stream().filter(volume -> !PersistentVolumes.claim(volume).equals(claim)
            && !ClaimGroup.eventualNode(volume).equals(transfer.target()))
        .map(volume -> PersistentVolumes.claim(volume) + " on " + ClaimGroup.eventualNode(volume)).toList();
    return names.isEmpty() ? Optional.empty()
        : Optional.of(names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
            + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : ""));
  }

  /** Whether the source takes pods, and has the data of all their claims. */
  private boolean isIntactAtSource() throws InterruptedException {
    var source = transfer.source();
    if (nodes.stream().noneMatch(node -> node.name().equals(source) && Agents.isUp(node)
        && !node.spec().unschedulable())) {
      return false;
    }
    try {
      var used = new Agents(client).inventory(source).used();
      return group.volumes().stream().allMatch(volume -> used.containsKey(volume.name())
          && Transfer.running(volume).isEmpty() && ClaimGroup.eventualNode(volume).equals(source));
    } catch (IOException unreachable) {
      return false;
    }
  }
}
