package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.RestoreHistory;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Looks for data of a claim outside the place that its volume names. A restored store knows nothing of later moves, so
 * such data may be the newest. It may as well be stale, and only the administrator can tell.
 */
record OtherCopies(LocalClaim claim, NodeInventories holdings) {
  /** Returns a message that says where newer data may be, and how to use it. */
  Optional<String> newerDataWarning() {
    var copies = unexplained();
    if (copies.isEmpty()) {
      return lastHolder().map(node -> "its data was moved to node " + node + ", which does not respond; start it");
    }
    return Optional.of(copies.stream().map(PlacedCopy::text).collect(Collectors.joining(", and "))
        + ", which may be newer; to continue with it, run \"keelson volumes restore " + claim.key() + " --from-copy="
        + copies.getFirst().location() + "\"");
  }

  /** Returns a message about a Ready node that may have the data, but failed to report. */
  Optional<String> queryFailure() {
    return holdings.failures().entrySet().stream()
        .filter(each -> each.getKey().equals(claim.node()) || !holdings.outdated().contains(each.getKey()))
        .findFirst().map(each -> "node " + each.getKey() + " is Ready and may have the data, but " + each.getValue());
  }

  /** Returns the copies that the volume's history does not account for, complete ones first. */
  private List<PlacedCopy> unexplained() {
    var volume = claim.volume();
    var history = RestoreHistory.of(volume);
    var incomingName = Transfer.of(volume).map(last -> volume.name() + "." + last.id()).orElse("");
    boolean isInPlace = holdings.has(claim);
    var replicas = Replicas.of(volume).orElse(Replicas.NONE);
    // On one node, the copy in place is always the one that was used last.
    return holdings.copies(volume.name()).stream().filter(each -> !isInPlace || !each.node().equals(claim.node()))
        .filter(each -> switch (each.copy().role()) {
          case LIVE -> !replicas.involves(each.node()) || (!isInPlace && !replicas.isIncomplete(each.node()));
          case SEALED -> true;
          case SET_ASIDE -> !history.hasReplaced(each.copy());
          case INCOMING -> !isInPlace && !each.copy().name().equals(incomingName);
        }).sorted(Comparator.comparing(each -> each.copy().role() == NodeCopy.Role.INCOMING)).toList();
  }

  /** Follows the nodes' records of where the volume was moved, and returns the first node that has not responded. */
  Optional<String> lastHolder() {
    var node = claim.node();
    for (var seen = new HashSet<String>(); seen.add(node); ) {
      var inventory = holdings.inventories().get(node);
      if (inventory == null) {
        return Optional.of(node).filter(last -> !last.equals(claim.node()));
      }
      if (!inventory.used().containsKey(claim.volume().name())) {
        node = inventory.movedTo().getOrDefault(claim.volume().name(), node);
      }
    }
    return Optional.empty();
  }
}
