package dev.keelson.agent.device;

import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A claim that drivers have prepared on this node, or may have. It is also the format of the checkpoint.
 *
 * @param pods the claim's names in each pod that uses it, by pod UID
 * @param complete whether every driver has prepared it, and none was asked to unprepare it since
 */
public record PreparedClaim(
    String namespace, String name, String uid, List<Allocated> allocated, Map<String, Set<String>> pods,
    boolean complete, List<Device> devices) {

  /** A device of the allocation. It is {@code exclusive} if no other claim may have it at the same time. */
  public record Allocated(String driver, String pool, String device, boolean exclusive) {}

  /**
   * A prepared device. Checkpoints of earlier releases lack the last four components, which are then empty.
   *
   * @param requests the requests that the device was allocated for; empty for all
   */
  public record Device(
      List<String> requests, List<String> cdiNames, String driver, String pool, String name, String shareId) {
    public Device {
      driver = Objects.toString(driver, "");
      pool = Objects.toString(pool, "");
      name = Objects.toString(name, "");
      shareId = Objects.toString(shareId, "");
      requests = List.copyOf(requests);
      cdiNames = List.copyOf(cdiNames);
    }

    /** @param request empty for the whole claim */
    boolean serves(String request) {
      return request.isEmpty() || requests.isEmpty()
          || requests.stream().anyMatch(each -> each.equals(request) || each.startsWith(request + "/"));
    }
  }

  public PreparedClaim {
    allocated = List.copyOf(allocated);
    pods = Map.copyOf(pods);
    devices = List.copyOf(devices);
  }

  static PreparedClaim of(ResourceClaim claim) {
    var allocated = claim.status().allocation().devices().results().stream()
        .map(result -> new Allocated(result.driver(), result.pool(),
            result.device(), !result.adminAccess().orElse(false) && !result.hasShareID()))
        .toList();
    return new PreparedClaim(claim.namespace(), claim.name(), claim.uid(), allocated, Map.of(), false, List.of());
  }

  List<String> drivers() {
    return allocated.stream().map(Allocated::driver).distinct().toList();
  }

  Set<String> namesIn(String podUid) {
    return pods.getOrDefault(podUid, Set.of());
  }

  PreparedClaim withPod(String podUid, String entry) {
    var more = new HashMap<>(pods);
    more.put(podUid, Stream.concat(namesIn(podUid).stream(), Stream.of(entry)).collect(Collectors.toSet()));
    return new PreparedClaim(namespace, name, uid, allocated, more, complete, devices);
  }

  PreparedClaim withoutPod(String podUid) {
    var fewer = new HashMap<>(pods);
    fewer.remove(podUid);
    return new PreparedClaim(namespace, name, uid, allocated, fewer, complete, devices);
  }

  PreparedClaim prepared(List<Device> found) {
    return new PreparedClaim(namespace, name, uid, allocated, pods, true, found);
  }

  PreparedClaim unprepared() {
    return new PreparedClaim(namespace, name, uid, allocated, pods, false, List.of());
  }
}
