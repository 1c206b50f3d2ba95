package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A claim whose data can be backed up and moved: it is bound to a local volume, and outlives its pods. */
public record LocalClaim(PersistentVolumeClaim claim, PersistentVolume volume, String node) {
  /** Sorted by namespace and name. */
  public static List<LocalClaim> list(ApiClient client) {
    var claims = client.list(PersistentVolumeClaim.TYPE, Selection.ALL).stream()
        .collect(Collectors.toMap(each -> ObjectKey.of(each), each -> each));
    var found = new ArrayList<LocalClaim>();
    for (var volume : client.list(PersistentVolume.TYPE, Selection.ALL)) {
      var claim = claims.get(PersistentVolumes.claim(volume));
      if (claim != null && claim.spec().volumeName().equals(volume.name()) && PersistentVolumes.isFor(volume, claim)
          && claim.metadata().ownerReferences().stream().noneMatch(owner -> owner.kind().equals("Pod"))) {
        PersistentVolumes.localNode(volume).ifPresent(node -> found.add(new LocalClaim(claim, volume, node)));
      }
    }
    found.sort(Comparator.comparing(LocalClaim::key));
    return found;
  }

  /** Groups the claims that unfinished pods connect, directly or through other claims of the list. */
  public static List<List<LocalClaim>> groups(ApiClient client, List<LocalClaim> claims) {
    var groups = new LinkedHashMap<ObjectKey, List<LocalClaim>>();
    claims.forEach(claim -> groups.put(claim.key(), List.of(claim)));
    var unfinished = Selection.ofFields("status.phase!=Succeeded,status.phase!=Failed");
    for (var pod : claims.size() < 2 ? List.<Pod>of() : client.list(Pod.TYPE, unfinished, LocalClaim::trim)) {
      var merged = new TreeMap<ObjectKey, LocalClaim>();
      pod.spec().volumes().stream().flatMap(volume -> VolumeClaims.nameIn(pod, volume).stream())
          .flatMap(name -> groups.getOrDefault(new ObjectKey(pod.metadata().namespace(), name), List.of()).stream())
          .forEach(claim -> merged.put(claim.key(), claim));
      var group = List.copyOf(merged.values());
      merged.keySet().forEach(key -> groups.put(key, group));
    }
    return groups.entrySet().stream().filter(entry -> entry.getKey().equals(entry.getValue().getFirst().key()))
        .map(Map.Entry::getValue).toList();
  }

  /** Returns the volume's transfer, unless it only cleans up: a pod's finalizer could then block backups forever. */
  static Optional<Transfer> blockingTransfer(PersistentVolume volume) {
    return Transfer.of(volume).filter(transfer -> transfer.canAbort() || transfer.phase() == Transfer.Phase.COMMITTED);
  }

  private static void trim(Pod pod) {
    pod.removeStatus();
    pod.editMetadata().removeManagedFields().removeAnnotations();
    pod.editSpec().removeContainers().removeInitContainers();
  }

  public ObjectKey key() {
    return ObjectKey.of(claim);
  }

  public long bytes() {
    return PersistentVolumes.capacity(volume).value();
  }

  public Optional<Transfer> runningTransfer() {
    return Transfer.running(volume);
  }
}
