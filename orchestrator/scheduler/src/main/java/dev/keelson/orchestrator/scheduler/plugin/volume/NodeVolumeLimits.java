package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects nodes that cannot attach more volumes of a driver. */
public final class NodeVolumeLimits implements Filter {
  private static final Optional<FilterFailure> TOO_MANY =
      Optional.of(FilterFailure.passing("node(s) exceed max volume count"));

  @Override
  public String name() {
    return "NodeVolumeLimits";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var wanted = attachments(pod, snapshot.cluster()).collect(Collectors.toUnmodifiableSet());
    return wanted.isEmpty()
        ? new Preparation.Content()
        : new Preparation.Ask(node -> fits(node, wanted, snapshot.cluster()) ? Optional.empty() : TOO_MANY);
  }

  private static Stream<Attachment> attachments(PodInfo pod, ClusterObjects cluster) {
    return pod.demand().claims().stream().flatMap(claim ->
        switch (cluster.claim(pod.id().namespace(), claim.name())) {
          case Claim.Bound(var volume) -> volume.attachment().stream();
          // Which one it will be does not matter, if only it is counted once.
          case Claim.Waiting waiting ->
              Stream.of(new Attachment(waiting.driver(), pod.id().namespace() + "/" + claim.name()));
          case Claim.Missing _, Claim.Deleting _, Claim.Lost _, Claim.Unbound _ -> Stream.empty();
        });
  }

  private static boolean fits(NodeInfo node, Set<Attachment> wanted, ClusterObjects cluster) {
    var most = cluster.attachmentsMax(node.name());
    if (wanted.stream().noneMatch(each -> most.containsKey(each.driver()))) {
      return true;
    }
    var there = node.pods().stream().flatMap(pod -> attachments(pod, cluster)).collect(Collectors.toSet());
    var more = wanted.stream().filter(each -> !there.contains(each)).toList();
    return more.stream().map(Attachment::driver).distinct().allMatch(driver ->
        count(there, driver) + count(more, driver) <= most.getOrDefault(driver, Integer.MAX_VALUE));
  }

  private static long count(Collection<Attachment> attachments, String driver) {
    return attachments.stream().filter(each -> each.driver().equals(driver)).count();
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.NodeAdded _, Change.PodItselfChanged _, Change.VolumesChanged _ -> true;
      case Change.PodGone(var gone) -> !gone.demand().claims().isEmpty();
      case Change.NodeChanged _, Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _,
          Change.DevicesChanged _ -> false;
    };
  }
}
