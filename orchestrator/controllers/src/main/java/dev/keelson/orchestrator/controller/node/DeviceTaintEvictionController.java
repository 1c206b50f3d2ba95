package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Deletes the pods of a claim that does not tolerate a NoExecute taint of one of its devices, or no longer. */
public final class DeviceTaintEvictionController implements Controller {
  /** Longer tolerations are cut, so that the time of their end can be computed. */
  private static final long SECONDS_MAX = Duration.ofDays(36_500).toSeconds();

  private final InstantSource clock;
  private final Indexer pods;
  private final Indexer claims;
  private final Indexer slices;
  private final TaintDeletion deletion;
  /** The slices with a NoExecute taint, which are usually none. */
  private final Set<ObjectKey> tainted = ConcurrentHashMap.newKeySet();

  public DeviceTaintEvictionController(ControllerContext context) {
    clock = context.clock();
    pods = context.informers().of(ResourceTypes.PODS);
    claims = context.informers().of(ResourceTypes.RESOURCE_CLAIMS);
    slices = context.informers().of(ResourceTypes.RESOURCE_SLICES);
    deletion = new TaintDeletion(context, "DeviceTaintManagerEviction", new Condition("DisruptionTarget", "True",
        "DeletionByDeviceTaintManager", "Device Taint manager: deleting due to NoExecute taint"));
  }

  @Override
  public String name() {
    return "device-taint-eviction";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.RESOURCE_CLAIMS);
    sources.on(ResourceTypes.PODS, pod -> tainted.isEmpty() ? Stream.empty()
        : PodClaims.names(pod).values().stream().map(name -> new ObjectKey(Metadata.namespace(pod), name)));
    sources.on(ResourceTypes.RESOURCE_SLICES, (before, after) -> {
      if (after.filter(slice -> devices(slice).flatMap(device -> taints(device)).findAny().isPresent()).isPresent()) {
        tainted.add(ObjectKey.of(after.get()));
        claims.all().stream().filter(claim -> results(claim).anyMatch(result -> isOfPool(result, after.get())))
            .map(ObjectKey::of).forEach(sources::wake);
      } else {
        before.map(ObjectKey::of).ifPresent(tainted::remove);
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var claim = claims.get(key);
    var consumers = claim.stream().flatMap(this::consumers).toList();
    var nodes = consumers.stream().map(Pods::nodeName).toList();
    var end = claim.stream().flatMap(DeviceTaintEvictionController::results).flatMap(result -> ends(result, nodes))
        .min(Comparator.naturalOrder());
    var now = clock.instant();
    if (end.isPresent() && end.get().isAfter(now)) {
      return Outcome.checkAgainAfter(Duration.between(now, end.get()));
    }
    if (end.isPresent()) {
      consumers.forEach(deletion::delete);
    }
    return Outcome.SETTLED;
  }

  private Stream<ObjectNode> consumers(ObjectNode claim) {
    return claim.path("status").path("reservedFor").valueStream()
        .flatMap(each -> pods.get(new ObjectKey(Metadata.namespace(claim), each.path("name").asText())).stream())
        .filter(pod -> PodClaims.isReserved(claim, pod) && Pods.isActive(pod) && !Pods.nodeName(pod).isEmpty());
  }

  /** For each taint of an allocated device, when the claim stops tolerating it. */
  private Stream<Instant> ends(JsonNode result, List<String> nodes) {
    return tainted.stream().flatMap(key -> slices.get(key).stream())
        .filter(slice -> isOfPool(result, slice) && isForNodes(slice, nodes) && isCurrent(slice, result, nodes))
        .flatMap(DeviceTaintEvictionController::devices)
        .filter(device -> device.path("name").equals(result.path("device")))
        .flatMap(DeviceTaintEvictionController::taints)
        .flatMap(taint -> EvictionPlan.tolerated(result.path("tolerations"), taint).stream()
            .mapToObj(seconds -> seconds == 0 ? Instant.EPOCH
                : Instant.parse(taint.timeAdded()).plusSeconds(Math.min(seconds, SECONDS_MAX))));
  }

  /** Only the slices with the highest generation describe a pool. */
  private boolean isCurrent(JsonNode slice, JsonNode result, List<String> nodes) {
    long generation = slice.at("/spec/pool/generation").asLong();
    return slices.all().stream().filter(other -> isForNodes(other, nodes))
        .noneMatch(other -> isOfPool(result, other) && other.at("/spec/pool/generation").asLong() > generation);
  }

  /** What another node publishes under the same pool name says nothing about the devices of these nodes. */
  private static boolean isForNodes(JsonNode slice, List<String> nodes) {
    var node = slice.at("/spec/nodeName").asText("");
    return node.isEmpty() || nodes.contains(node);
  }

  private static boolean isOfPool(JsonNode result, JsonNode slice) {
    return result.path("driver").equals(slice.at("/spec/driver"))
        && result.path("pool").equals(slice.at("/spec/pool/name"));
  }

  private static Stream<JsonNode> results(JsonNode claim) {
    return claim.at("/status/allocation/devices/results").valueStream();
  }

  private static Stream<JsonNode> devices(JsonNode slice) {
    return slice.at("/spec/devices").valueStream();
  }

  private static Stream<Taint> taints(JsonNode device) {
    return device.path("taints").valueStream()
        .map(taint -> new Taint(taint.path("key").asText(), taint.path("value").asText(""),
            taint.path("effect").asText(), taint.path("timeAdded").asText("")))
        .filter(taint -> taint.effect().equals(Taint.NO_EXECUTE));
  }
}
