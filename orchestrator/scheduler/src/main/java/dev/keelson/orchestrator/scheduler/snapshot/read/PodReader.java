package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.NodeFeatures;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.Resizing;
import dev.keelson.orchestrator.scheduler.snapshot.ExtendedRequests;
import dev.keelson.orchestrator.scheduler.snapshot.HostPort;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand;
import dev.keelson.orchestrator.scheduler.snapshot.PodId;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodPlacement;
import dev.keelson.orchestrator.scheduler.snapshot.node.Resources;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodResourceClaimStatus;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.PreemptionPolicy;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.value.Quantity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what the scheduler needs of a pod. */
public final class PodReader {
  /** The defaults for scoring a container without requests (kube-scheduler's non-zero requests). */
  private static final Amounts SCORING_DEFAULTS =
      new Amounts(Map.of("cpu", Quantity.parse("100m"), "memory", Quantity.parse("200Mi")));

  private PodReader() {}

  public static PodInfo read(Pod pod) {
    var spec = pod.spec();
    var labels = Map.copyOf(pod.metadata().labels());
    var id = new PodId(pod.namespace(), pod.name(), pod.uid(), labels, owner(pod));
    return new PodInfo(id, demand(pod), new ConstraintReader(spec, id.namespace(), labels).read(), placement(pod));
  }

  private static Optional<PodId.Owner> owner(Pod pod) {
    return pod.controller().map(owner -> new PodId.Owner(owner.apiVersion(), owner.kind(), owner.name(), owner.uid()));
  }

  private static PodDemand demand(Pod pod) {
    var spec = Resizing.effectiveSpec(pod);
    var containers = Containers.withResources(spec);
    var requests = Resources.of(PodAmounts.requests(spec));
    return new PodDemand(requests, Resources.of(PodAmounts.requests(spec, SCORING_DEFAULTS)),
        ports(spec), containers.stream().map(container -> image(container.image())).toList(),
        claims(pod), DiskReader.disks(spec), DiskReader.attachments(pod), NodeFeatures.neededBy(spec),
        spec.hasResourceClaims() ? deviceClaims(pod) : List.of(),
        requests.extended().isEmpty() ? ExtendedRequests.NONE : ExtendedReader.read(pod));
  }

  /** An entry in the status without a name means that the pod needs no claim for it. */
  private static List<PodDemand.DeviceClaim> deviceClaims(Pod pod) {
    var claims = new LinkedHashMap<String, PodDemand.DeviceClaim>();
    for (var entry : pod.spec().resourceClaims()) {
      boolean generated = !entry.hasResourceClaimName();
      var status = pod.status().resourceClaimStatuses().find(entry.name());
      var name = entry.resourceClaimName().or(() -> status.flatMap(PodResourceClaimStatus::resourceClaimName))
          .orElse("");
      if ((generated && status.isEmpty()) || !name.isEmpty()) {
        claims.putIfAbsent(name, new PodDemand.DeviceClaim(name, generated));
      }
    }
    return List.copyOf(claims.values());
  }

  /** Returns the host ports of containers and sidecars. Other init containers release theirs. */
  private static List<HostPort> ports(PodSpec spec) {
    var sidecars = spec.initContainers().stream().filter(Containers::isSidecar);
    var ports = new ArrayList<HostPort>();
    for (var container : Stream.concat(sidecars, spec.containers().stream()).toList()) {
      for (var port : container.ports()) {
        if (port.hostPort() > 0) {
          var ip = port.hostIP().isEmpty() ? HostPort.ANY : port.hostIP();
          ports.add(new HostPort(ip, port.protocol().orElse(Protocol.TCP), port.hostPort()));
        }
      }
    }
    return List.copyOf(ports);
  }

  /** Adds the tag {@code latest} if there is none, as in the image names that nodes report. */
  private static String image(String name) {
    return name.lastIndexOf(':') <= name.lastIndexOf('/') ? name + ":latest" : name;
  }

  private static List<PodDemand.VolumeClaim> claims(Pod pod) {
    var claims = new ArrayList<PodDemand.VolumeClaim>();
    for (var volume : pod.spec().volumes()) {
      if (volume.hasPersistentVolumeClaim()) {
        var name = volume.persistentVolumeClaim().claimName();
        claims.add(new PodDemand.VolumeClaim(name, false));
      } else if (volume.hasEphemeral()) {
        var name = pod.name() + "-" + volume.name();
        claims.add(new PodDemand.VolumeClaim(name, true));
      }
    }
    return List.copyOf(claims);
  }

  private static boolean isPreempted(PodStatus status) {
    return status.condition("DisruptionTarget")
        .filter(condition -> condition.isTrue() && condition.reason().equals("PreemptionByScheduler")).isPresent();
  }

  private static PodPlacement placement(Pod pod) {
    var spec = pod.spec();
    var status = pod.status();
    var started = status.startTime().or(pod.metadata()::creationTimestamp).orElse(Instant.EPOCH);
    return new PodPlacement(spec.nodeName(), status.nominatedNodeName(), spec.priority().orElse(0),
        spec.preemptionPolicy() != PreemptionPolicy.NEVER, pod.isDeleting(), pod.isDeleting() && isPreempted(status),
        started);
  }
}
