package dev.keelson.api.etcd.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code --feature-gates}, which replaces the experimental flags in etcd 3.6. */
record FeatureGates(Map<String, Boolean> given) {
  private static final String FLAG = "feature-gates";
  private static final String LEASE_CHECKPOINT = "LeaseCheckpoint";
  /** Sets every alpha gate that is not listed, including {@code LeaseCheckpoint}. */
  private static final String ALL_ALPHA = "AllAlpha";
  /** Gates whose behaviour this server always has: only turning them off is without effect. */
  private static final Set<String> ALWAYS_ON = Set.of("FastLeaseKeepAlive", "LeaseCheckpointPersist");
  private static final Set<String> KNOWN = Set.of(LEASE_CHECKPOINT, ALL_ALPHA, "AllBeta", "CompactHashCheck",
      "FastLeaseKeepAlive", "InitialCorruptCheck", "LeaseCheckpointPersist", "PriorityRequest", "SetMemberLocalAddr",
      "StopGRPCServiceOnDefrag", "TxnModeWriteWithSharedBuffer");

  static FeatureGates read(Values values) throws ConfigException {
    var given = new LinkedHashMap<String, Boolean>();
    for (String gate : values.list(FLAG)) {
      int equals = gate.indexOf('=');
      var on = Values.parseBool(gate.substring(equals + 1).strip());
      if (equals <= 0 || on.isEmpty()) {
        throw values.wrong(FLAG, "expected a comma-separated list of NAME=true or NAME=false");
      }
      given.put(gate.substring(0, equals).strip(), on.get());
    }
    return new FeatureGates(given);
  }

  boolean leaseCheckpoints() {
    return given.getOrDefault(LEASE_CHECKPOINT, given.getOrDefault(ALL_ALPHA, false));
  }

  /** Those that were given and have no effect. */
  List<String> idle() {
    return given.keySet().stream()
        .filter(name -> KNOWN.contains(name) && !name.equals(LEASE_CHECKPOINT) && !name.equals(ALL_ALPHA))
        .filter(name -> !(ALWAYS_ON.contains(name) && given.getOrDefault(name, false)))
        .toList();
  }

  /** Those that etcd 3.7 does not have. etcd refuses to start with them, but earlier releases of this server start. */
  List<String> unknown() {
    return given.keySet().stream().filter(name -> !KNOWN.contains(name)).toList();
  }
}
