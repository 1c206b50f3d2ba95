package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A cluster that has nothing but pods and nodes. Tests and benchmarks override what they need. */
public class PodsOnly implements ClusterObjects {
  @Override
  public Optional<DeviceObjects> devices() {
    return Optional.empty();
  }

  @Override
  public Optional<LabelSelector> siblings(PodInfo pod) {
    return Optional.empty();
  }

  @Override
  public Map<String, String> namespaceLabels(String namespace) {
    return Map.of();
  }

  @Override
  public Claim claim(String namespace, String name) {
    return new Claim.Missing();
  }

  @Override
  public boolean isExclusive(String namespace, String claim) {
    return false;
  }

  @Override
  public boolean isReplicated(String namespace, String claim) {
    return false;
  }

  @Override
  public Optional<VolumeFacts.Attachment> attachment(String namespace, String claim) {
    return Optional.empty();
  }

  @Override
  public Map<String, Integer> attachmentsMax(String node) {
    return Map.of();
  }

  @Override
  public Set<VolumeFacts.Attachment> attachedTo(String node) {
    return Set.of();
  }

  @Override
  public VolumeTopology capacityFor(String namespace, String claim) {
    return VolumeTopology.EVERYWHERE;
  }

  @Override
  public long localBytesNeeded(String namespace, String claim) {
    return 0;
  }

  @Override
  public long freeLocalBytes(String node) {
    return 0;
  }
}
