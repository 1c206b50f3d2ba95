package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.scheduler.snapshot.PodDemand;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.device.NodeScope;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ResourceClaims of a pod during one scheduling attempt. Only that attempt's thread uses an instance. */
public final class PodClaims {
  /** The API's limit on the consumers of one claim. */
  private static final int RESERVED_MAX = 256;

  public static final String UNAVAILABLE = "resourceclaim not available on the node";
  public static final String TOO_FEW = "cannot allocate all claims";

  private final List<Allocated> allocated = new ArrayList<>();
  private final List<ResourceClaim> pending = new ArrayList<>();
  private final Optional<Allocator> allocator;

  /** The first allocation error. Others may differ from node to node, and would make the message long. */
  private Optional<String> failure = Optional.empty();

  /** A claim to reserve for the pod, with the allocation to write unless it already has one. */
  public record Reservation(ResourceClaim claim, Optional<AllocationResult> allocation) {}

  private record Allocated(ResourceClaim claim, NodeScope reach, boolean failed) {
    boolean isAvailableOn(NodeFacts node) {
      return !failed && reach.includes(node);
    }
  }

  /** Reads the claims for nodes that have all extended resources of the pod. Throws like {@link #byNode}. */
  PodClaims(PodInfo pod, DeviceObjects objects, Duration filterTimeout) {
    this(pod, objects, filterTimeout, Optional.empty());
  }

  private PodClaims(PodInfo pod, DeviceObjects objects, Duration filterTimeout, Optional<ExtendedClaim> extended) {
    var stored = extended.map(ExtendedClaim::name)
        .filter(name -> objects.resourceClaim(pod.id().namespace(), name).isPresent())
        .map(name -> new PodDemand.DeviceClaim(name, true));
    extended.filter(_ -> stored.isEmpty()).map(ExtendedClaim::object).ifPresent(pending::add);
    for (var wanted : Stream.concat(pod.demand().devices().stream(), stored.stream()).toList()) {
      var claim = claim(pod, wanted, objects);
      var status = claim.status();
      if (status.hasAllocation()) {
        if (status.reservedFor().size() >= RESERVED_MAX && !isReservedFor(claim, pod)) {
          throw new Unallocatable("resourceclaim in use");
        }
        allocated.add(new Allocated(claim, NodeScope.of(Optional.empty(), status.allocation().nodeSelector()),
            BindingConditions.of(claim) == BindingConditions.FAILED));
      } else if (objects.isBeingAllocated(claim)) {
        throw new Unallocatable("resource claim " + pod.id().namespace() + "/" + wanted.name()
            + " is in the process of being allocated");
      } else {
        pending.add(claim);
      }
    }
    allocator = pending.isEmpty() ? Optional.empty() : Optional.of(new Allocator(pending, objects, filterTimeout));
  }

  /**
   * Returns the claims as a function of the node, which decides whether an {@link ExtendedClaim} is needed. Throws
   * {@link Unallocatable} if the pod must wait on every node; the function throws it for a single node.
   */
  static Function<NodeFacts, PodClaims> byNode(PodInfo pod, DeviceObjects objects, Duration filterTimeout) {
    var classes = ExtendedClaim.classes(pod, objects);
    var own = new PodClaims(pod, objects, filterTimeout);
    var variants = new HashMap<Map<String, String>, PodClaims>(Map.of(Map.of(), own));
    return node -> classes.isEmpty() ? own : variants.computeIfAbsent(ExtendedClaim.neededOn(node, classes),
        needed -> new PodClaims(pod, objects, filterTimeout, ExtendedClaim.of(pod, needed)));
  }

  private static ResourceClaim claim(PodInfo pod, PodDemand.DeviceClaim wanted, DeviceObjects objects) {
    if (wanted.name().isEmpty()) {
      throw new Unallocatable("pod \"" + pod.id().path() + "\": ResourceClaim not created yet");
    }
    var claim = objects.resourceClaim(pod.id().namespace(), wanted.name()).orElseThrow(() ->
        new Unallocatable("could not find ResourceClaim \"" + pod.id().namespace() + "/" + wanted.name() + "\""));
    if (claim.isDeleting()) {
      throw new Unallocatable("resourceclaim \"" + wanted.name() + "\" is being deleted");
    }
    if (wanted.generated() && claim.metadata().ownerReferences().stream()
        .noneMatch(owner -> owner.controller().orElse(false) && owner.uid().equals(pod.uid()))) {
      throw new Unallocatable("ResourceClaim " + pod.id().namespace() + "/" + wanted.name()
          + " was not created for pod " + pod.id().path() + " (pod is not owner)");
    }
    return claim;
  }

  public static boolean isReservedFor(ResourceClaim claim, PodInfo pod) {
    return claim.status().reservedFor().stream().anyMatch(consumer -> consumer.uid().equals(pod.uid()));
  }

  /** Whether nothing but this pod would lose the claim's devices. */
  public static boolean isOnlyFor(ResourceClaim claim, PodInfo pod) {
    return claim.status().reservedFor().size() == (isReservedFor(claim, pod) ? 1 : 0);
  }

  /** Returns the reservations to write before the pod is bound; empty if it no longer fits the node. */
  public static Optional<List<Reservation>> reservations(PodInfo pod, DeviceObjects objects, NodeFacts node) {
    try {
      return byNode(pod, objects, Duration.ZERO).apply(node).reservations(node);
    } catch (Unallocatable _) {
      return Optional.empty();
    }
  }

  private Optional<List<Reservation>> reservations(NodeFacts node) {
    return picks(node).filter(_ -> isAvailableOn(node)).map(picks -> {
      var all = new ArrayList<Reservation>();
      allocated.forEach(each -> all.add(new Reservation(each.claim(), Optional.empty())));
      for (int i = 0; i < pending.size(); i++) {
        all.add(new Reservation(pending.get(i),
            Optional.of(Allocations.of(pending.get(i), picks.get(i), node.name()))));
      }
      return all;
    });
  }

  /**
   * Returns a claim to deallocate, so that the pod can get other devices.
   *
   * @param nodes the nodes that passed the filters before this plugin
   */
  public static Optional<ResourceClaim> claimToDeallocate(PodInfo pod, DeviceObjects objects, List<NodeFacts> nodes) {
    try {
      var claims = byNode(pod, objects, Duration.ZERO);
      return nodes.stream().flatMap(node -> claims.apply(node).allocated.stream()
              .filter(each -> isOnlyFor(each.claim(), pod) && !each.isAvailableOn(node)))
          .map(Allocated::claim).findFirst();
    } catch (Unallocatable _) {
      return Optional.empty();
    }
  }

  private boolean isAvailableOn(NodeFacts node) {
    return allocated.stream().allMatch(each -> each.isAvailableOn(node));
  }

  private Optional<List<List<Pick>>> picks(NodeFacts node) {
    return allocator.isEmpty() ? Optional.of(List.of()) : allocator.get().allocateOn(node);
  }

  Optional<String> objection(NodeFacts node) {
    if (!isAvailableOn(node)) {
      return Optional.of(UNAVAILABLE);
    }
    try {
      return picks(node).isPresent() ? Optional.empty() : Optional.of(TOO_FEW);
    } catch (Unallocatable failed) {
      failure = failure.or(() -> Optional.of(failed.reason()));
      return failure;
    }
  }

  boolean hasAlternatives() {
    return allocator.filter(Allocator::hasAlternatives).isPresent();
  }

  /** The sum of the ranks of the alternatives that the node satisfies; empty if it does not fit. */
  Optional<Integer> ranks(NodeFacts node) {
    try {
      return picks(node).map(claims -> claims.stream()
          .flatMap(picks -> picks.stream().map(Pick::request).distinct()).mapToInt(Request::rank).sum());
    } catch (Unallocatable _) {
      return Optional.empty();
    }
  }
}
