package dev.keelson.agent.device;

import dev.keelson.agent.volume.KeyedLocks;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a ResourceClaim before the first of its pods on this node starts, and unprepares it after the last.
 * Thread-safe; methods block. Each deleted pod that still has claims gets a worker "unprepare".
 */
public final class DraClaims implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DraClaims.class);
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(30));

  private final ClaimLookup lookup;
  private final DraDrivers drivers;
  private final Checkpoint checkpoint;
  private final KeyedLocks<String> locks = new KeyedLocks<>();
  /** Held while a claim is added, so that two claims cannot take the same device. */
  private final Object admission = new Object();
  /** The claims prepared since this process started. Earlier preparations may be lost, as after a reboot. */
  private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
  private final Set<String> restoredPods;
  /** The workers of deleted pods that still have claims, by pod UID. */
  private final Map<String, Worker> releases = new ConcurrentHashMap<>();

  /** @param directory the checkpoint's directory, which is created with the first claim */
  public DraClaims(Path directory, ApiClient client, DraDrivers drivers) throws IOException {
    this.lookup = new ClaimLookup(client);
    this.drivers = drivers;
    this.checkpoint = new Checkpoint(directory);
    this.restoredPods = checkpoint.all().flatMap(claim -> claim.pods().keySet().stream()).collect(Collectors.toSet());
  }

  /** Prepares all claims of a pod, also those that no container names. */
  public void prepare(Pod pod) throws DeviceFailure, InterruptedException {
    if (!PodClaims.hasClaims(pod)) {
      return;
    }
    for (var named : lookup.of(pod).entrySet()) {
      var uid = named.getValue().uid();
      locks.lock(uid);
      try {
        prepare(named.getValue(), pod.uid(), named.getKey());
      } finally {
        locks.unlock(uid);
      }
    }
  }

  private void prepare(PreparedClaim wanted, String podUid, String entry) throws DeviceFailure {
    boolean ready = confirmed.contains(wanted.uid());
    // Check before recording anything: a pod that waits for a missing driver must not need that driver to be deleted.
    for (var driver : ready ? List.<String>of() : wanted.drivers()) {
      drivers.require(driver);
    }
    var claim = admit(wanted, podUid, entry);
    if (!ready) {
      var devices = new ArrayList<PreparedClaim.Device>();
      for (var driver : claim.drivers()) {
        devices.addAll(drivers.prepare(driver, claim));
      }
      checkpoint.put(claim.prepared(devices));
      confirmed.add(claim.uid());
    }
  }

  /**
   * Records the claim before any driver is called. The cluster frees a device when its pod has terminated, which may be
   * before the device is unprepared, so the next claim may have to wait.
   */
  private PreparedClaim admit(PreparedClaim wanted, String podUid, String entry) throws DeviceFailure {
    synchronized (admission) {
      var holder = checkpoint.all().filter(other -> other.uid().equals(wanted.uid())
          ? !other.allocated().equals(wanted.allocated())
          : other.allocated().stream().anyMatch(device -> device.exclusive() && wanted.allocated().contains(device)))
          .findFirst();
      if (holder.isPresent()) {
        throw new DeviceFailure("ResourceClaim " + wanted.name() + " waits until the earlier allocation of"
            + " ResourceClaim " + holder.get().namespace() + "/" + holder.get().name() + " is unprepared");
      }
      var claim = checkpoint.get(wanted.uid()).orElse(wanted).withPod(podUid, entry);
      checkpoint.put(claim);
      return claim;
    }
  }

  /** Returns a container's CDI devices. Needs neither the API nor a driver if the pod's claims are prepared. */
  public List<String> cdiNames(Pod pod, Container container) throws DeviceFailure, InterruptedException {
    if (uses(pod, container).keySet().stream().anyMatch(entry -> prepared(pod, entry).isEmpty())) {
      prepare(pod);
    }
    return preparedFor(pod, container).stream().flatMap(claim -> claim.devices().stream())
        .flatMap(device -> device.cdiNames().stream()).distinct().toList();
  }

  /** Returns a container's prepared claims, each with only the container's devices. Does not block. */
  public List<PreparedClaim> preparedFor(Pod pod, Container container) {
    var claims = new ArrayList<PreparedClaim>();
    uses(pod, container).forEach((entry, requests) -> prepared(pod, entry).ifPresent(claim -> claims.add(claim.prepared(
        claim.devices().stream().filter(device -> requests.stream().anyMatch(device::serves)).toList()))));
    return claims;
  }

  /** Returns the requests that a container names, by the name of their claim in the pod. */
  private static Map<String, List<String>> uses(Pod pod, Container container) {
    var uses = new LinkedHashMap<String, List<String>>();
    for (var use : container.resources().claims()) {
      uses.computeIfAbsent(use.name(), _ -> new ArrayList<>()).add(use.request());
    }
    for (var use : pod.status().extendedResourceClaimStatus().requestMappings()) {
      if (use.containerName().equals(container.name())) {
        uses.computeIfAbsent(PodClaims.EXTENDED, _ -> new ArrayList<>()).add(use.requestName());
      }
    }
    return uses;
  }

  private Optional<PreparedClaim> prepared(Pod pod, String entry) {
    return claimsOf(pod.uid()).stream()
        .filter(claim -> claim.complete() && claim.namesIn(pod.uid()).contains(entry)).findFirst();
  }

  private List<PreparedClaim> claimsOf(String podUid) {
    return checkpoint.all().filter(claim -> claim.pods().containsKey(podUid)).toList();
  }

  /** Releases the claims of a terminated pod. A claim that fails does not hold up the others. */
  public void release(String podUid) throws DeviceFailure, InterruptedException {
    var failures = new ArrayList<String>();
    for (var claim : claimsOf(podUid)) {
      locks.lock(claim.uid());
      try {
        release(claim.uid(), podUid);
      } catch (DeviceFailure failed) {
        failures.add(failed.text());
      } finally {
        locks.unlock(claim.uid());
      }
    }
    if (!failures.isEmpty()) {
      throw new DeviceFailure(String.join("; ", failures));
    }
  }

  private void release(String claimUid, String podUid) throws DeviceFailure {
    var claim = checkpoint.get(claimUid).orElse(null);
    if (claim == null) {
      return;
    }
    if (!claim.withoutPod(podUid).pods().isEmpty()) {
      checkpoint.putIfPossible(claim.withoutPod(podUid));
      return;
    }
    confirmed.remove(claimUid);
    checkpoint.putIfPossible(claim.unprepared());
    for (var driver : claim.drivers()) {
      drivers.unprepare(driver, claim);
    }
    checkpoint.remove(claim);
  }

  /** Releases the claims of a deleted pod in the background, retrying until the drivers succeed. */
  public void releaseEventually(String podUid) {
    if (!claimsOf(podUid).isEmpty()) {
      releases.computeIfAbsent(podUid,
          _ -> Workers.SYSTEM.named("unprepare").backoff(RETRY).start(new Release(podUid)));
    }
  }

  /** Releases the claims of pods that were deleted while no agent ran. */
  public void releaseOthers(Collection<String> known) {
    restoredPods.stream().filter(uid -> !known.contains(uid)).forEach(this::releaseEventually);
  }

  private final class Release implements Task {
    private final String podUid;
    private boolean attempted;

    Release(String podUid) {
      this.podUid = podUid;
    }

    @Override
    public Next run() throws InterruptedException {
      if (claimsOf(podUid).isEmpty()) {
        releases.remove(podUid);
        return Next.done();
      }
      try {
        release(podUid);
        return Next.now();
      } catch (DeviceFailure failed) {
        if (!attempted) {
          LOG.warn("Failed to unprepare the devices of deleted pod {}; will retry: {}", podUid, failed.text());
        }
        return Next.retry();
      } finally {
        attempted = true;
      }
    }
  }

  /** Afterwards no background release changes the checkpoint. */
  @Override
  public void close() {
    releases.values().forEach(Worker::close);
  }
}
