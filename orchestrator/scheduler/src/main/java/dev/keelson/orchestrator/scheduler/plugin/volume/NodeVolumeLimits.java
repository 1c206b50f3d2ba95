package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects nodes that cannot attach more volumes of a driver. */
public final class NodeVolumeLimits implements Filter {
  private static final String REASON = "node(s) exceed max volume count";
  private static final Optional<FilterFailure> TOO_MANY = Optional.of(FilterFailure.resolvable(REASON));
  private static final Optional<FilterFailure> DETACHING = Optional.of(FilterFailure.temporary(REASON));

  @Override
  public String name() {
    return "NodeVolumeLimits";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    if (!hasVolumes(pod)) {
      return new Preparation.Skip();
    }
    var wanted = attachments(pod, snapshot.cluster()).collect(Collectors.toUnmodifiableSet());
    return wanted.isEmpty()
        ? new Preparation.Skip() : new Preparation.PerNode(node -> objection(node, wanted, snapshot));
  }

  private static boolean hasVolumes(PodInfo pod) {
    return !pod.demand().claims().isEmpty() || !pod.demand().attachments().isEmpty();
  }

  private static Stream<Attachment> attachments(PodInfo pod, ClusterObjects cluster) {
    return Stream.concat(pod.demand().attachments().stream(), pod.demand().claims().stream()
        .flatMap(claim -> cluster.attachment(pod.id().namespace(), claim.name()).stream()));
  }

  /** During preemption, {@code node} lacks the victims. Their volumes will be detached, so they do not count. */
  private static Optional<FilterFailure> objection(NodeInfo node, Set<Attachment> wanted, Snapshot snapshot) {
    var cluster = snapshot.cluster();
    var limits = cluster.attachmentsMax(node.name());
    if (wanted.stream().noneMatch(each -> limits.containsKey(each.driver()))) {
      return Optional.empty();
    }
    var attached = used(node, cluster);
    if (!fits(attached, wanted, limits)) {
      return TOO_MANY;
    }
    var leftOver = new HashSet<>(cluster.attachedTo(node.name()));
    leftOver.removeAll(attached);
    if (!leftOver.isEmpty()) {
      leftOver.removeAll(used(snapshot.node(node.name()).orElse(node), cluster));
      attached.addAll(leftOver);
    }
    return fits(attached, wanted, limits) ? Optional.empty() : DETACHING;
  }

  private static Set<Attachment> used(NodeInfo node, ClusterObjects cluster) {
    return node.pods().stream().flatMap(pod -> attachments(pod, cluster))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean fits(Set<Attachment> attached, Set<Attachment> wanted, Map<String, Integer> limits) {
    var more = wanted.stream().filter(each -> !attached.contains(each)).toList();
    return more.stream().map(Attachment::driver).distinct().allMatch(driver ->
        count(attached, driver) + count(more, driver) <= limits.getOrDefault(driver, Integer.MAX_VALUE));
  }

  private static long count(Collection<Attachment> attachments, String driver) {
    return attachments.stream().filter(each -> each.driver().equals(driver)).count();
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.NodeAdded _, Change.PodItselfChanged _, Change.VolumesChanged _ -> true;
      case Change.PodGone(var removed) -> hasVolumes(removed);
      case Change.NodeChanged _, Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _,
          Change.DevicesChanged _ -> false;
    };
  }
}
