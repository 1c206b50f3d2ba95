package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import dev.keelson.orchestrator.types.resource.v1.Device;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequestAllocationResult;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.view.ListView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Deletes the pods of a claim if one of its devices has a NoExecute taint that it does not, or no longer, tolerate.
 * Runs on ControlLoop workers.
 */
public final class DeviceTaintEvictionController implements Controller {
  /** The cap on tolerationSeconds, which keeps the expiry time from overflowing. */
  private static final long SECONDS_MAX = Duration.ofDays(36_500).toSeconds();

  private final InstantSource clock;
  private final Lister<Pod> pods;
  private final Lister<ResourceClaim> claims;
  private final Lister<ResourceSlice> slices;
  private final TaintDeletion deletion;
  /** The slices with a NoExecute taint, which are usually none. */
  private final Set<ObjectKey> tainted = ConcurrentHashMap.newKeySet();

  public DeviceTaintEvictionController(ControllerContext context) {
    clock = context.clock();
    pods = context.informers().of(Pod.TYPE);
    claims = context.informers().of(ResourceClaim.TYPE);
    slices = context.informers().of(ResourceSlice.TYPE);
    deletion = new TaintDeletion(context, "DeviceTaintManagerEviction", new Condition("DisruptionTarget", "True",
        "DeletionByDeviceTaintManager", "Device Taint manager: deleting due to NoExecute taint"));
  }

  @Override
  public String name() {
    return "device-taint-eviction";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceClaim.TYPE);
    sources.on(Pod.TYPE, pod -> tainted.isEmpty() ? Stream.empty()
        : PodClaims.names(pod).values().stream().map(name -> new ObjectKey(pod.namespace(), name)));
    sources.on(ResourceSlice.TYPE, (before, after) -> {
      if (after.filter(slice -> devices(slice).flatMap(device -> taints(device)).findAny().isPresent()).isPresent()) {
        tainted.add(ObjectKey.of(after.get()));
        claims.all().stream().filter(claim -> results(claim).anyMatch(result -> isInPool(result, after.get())))
            .map(ObjectKey::of).forEach(sources::enqueue);
      } else {
        before.map(ObjectKey::of).ifPresent(tainted::remove);
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var claim = claims.get(key);
    var consumers = claim.stream().flatMap(this::consumers).toList();
    var nodes = consumers.stream().map(pod -> pod.spec().nodeName()).toList();
    var evictAt = claim.stream().flatMap(DeviceTaintEvictionController::results)
        .flatMap(result -> evictionTimes(result, nodes)).min(Comparator.naturalOrder());
    var now = clock.instant();
    if (evictAt.isPresent() && evictAt.get().isAfter(now)) {
      return Outcome.checkAgainAfter(Duration.between(now, evictAt.get()));
    }
    if (evictAt.isPresent()) {
      consumers.forEach(deletion::delete);
    }
    return Outcome.SETTLED;
  }

  private Stream<Pod> consumers(ResourceClaim claim) {
    return claim.status().reservedFor().stream()
        .flatMap(each -> pods.get(new ObjectKey(claim.namespace(), each.name())).stream())
        .filter(pod -> PodClaims.isReserved(claim, pod) && Pods.isActive(pod) && !pod.spec().nodeName().isEmpty());
  }

  /** Returns when the claim stops tolerating each taint of an allocated device. */
  private Stream<Instant> evictionTimes(DeviceRequestAllocationResult result, List<String> nodes) {
    var tolerations = new ListView<>(result.tolerations().json(), Toleration.VALUES);
    return tainted.stream().flatMap(key -> slices.get(key).stream())
        .filter(slice -> isInPool(result, slice) && isForNodes(slice, nodes) && isCurrent(slice, result, nodes))
        .flatMap(DeviceTaintEvictionController::devices)
        .filter(device -> device.name().equals(result.device()))
        .flatMap(DeviceTaintEvictionController::taints)
        .flatMap(taint -> EvictionPlan.toleratedSeconds(tolerations, taint).stream()
            .mapToObj(seconds -> seconds == 0 ? Instant.EPOCH
                : taint.timeAdded().orElseThrow().plusSeconds(Math.min(seconds, SECONDS_MAX))));
  }

  /** Only the slices with the highest generation describe a pool. */
  private boolean isCurrent(ResourceSlice slice, DeviceRequestAllocationResult result, List<String> nodes) {
    long generation = slice.spec().pool().generation();
    return slices.all().stream().filter(other -> isForNodes(other, nodes))
        .noneMatch(other -> isInPool(result, other) && other.spec().pool().generation() > generation);
  }

  /** What another node publishes under the same pool name says nothing about the devices of these nodes. */
  private static boolean isForNodes(ResourceSlice slice, List<String> nodes) {
    var node = slice.spec().nodeName().orElse("");
    return node.isEmpty() || nodes.contains(node);
  }

  private static boolean isInPool(DeviceRequestAllocationResult result, ResourceSlice slice) {
    return result.driver().equals(slice.spec().driver()) && result.pool().equals(slice.spec().pool().name());
  }

  private static Stream<DeviceRequestAllocationResult> results(ResourceClaim claim) {
    return claim.status().allocation().devices().results().stream();
  }

  private static Stream<Device> devices(ResourceSlice slice) {
    return slice.spec().devices().stream();
  }

  /** Taints and tolerations of devices have the same fields and rules as those of nodes. */
  private static Stream<Taint> taints(Device device) {
    return device.taints().stream().map(taint -> Taint.of(taint.json()))
        .filter(taint -> taint.effect() == TaintEffect.NO_EXECUTE);
  }
}
