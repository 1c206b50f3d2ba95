package dev.keelson.api.etcd.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code --feature-gates}, which replaces the experimental flags in etcd 3.6. */
record FeatureGates(Map<String, Boolean> given) {
  private static final String FLAG = "feature-gates";
  private static final String LEASE_CHECKPOINT = "LeaseCheckpoint";
  private static final String INITIAL_CORRUPT_CHECK = "InitialCorruptCheck";
  private static final String COMPACT_HASH_CHECK = "CompactHashCheck";
  /** Sets every alpha gate that is not listed, including the three above. */
  private static final String ALL_ALPHA = "AllAlpha";
  private static final Set<String> EFFECTIVE =
      Set.of(LEASE_CHECKPOINT, INITIAL_CORRUPT_CHECK, COMPACT_HASH_CHECK, ALL_ALPHA);
  /** Gates whose behaviour this server always has: only turning them off is without effect. */
  private static final Set<String> ALWAYS_ON = Set.of("FastLeaseKeepAlive", "LeaseCheckpointPersist");
  private static final Set<String> KNOWN = Set.of(LEASE_CHECKPOINT, ALL_ALPHA, "AllBeta", COMPACT_HASH_CHECK,
      "FastLeaseKeepAlive", INITIAL_CORRUPT_CHECK, "LeaseCheckpointPersist", "PriorityRequest", "SetMemberLocalAddr",
      "StopGRPCServiceOnDefrag", "TxnModeWriteWithSharedBuffer");

  static FeatureGates read(FlagValues values) throws ConfigException {
    var given = new LinkedHashMap<String, Boolean>();
    for (String gate : values.list(FLAG)) {
      int equals = gate.indexOf('=');
      var on = FlagValues.parseBool(gate.substring(equals + 1).strip());
      if (equals <= 0 || on.isEmpty()) {
        throw values.invalidValue(FLAG, "expected a comma-separated list of NAME=true or NAME=false");
      }
      given.put(gate.substring(0, equals).strip(), on.get());
    }
    return new FeatureGates(given);
  }

  boolean leaseCheckpoints() {
    return isOn(LEASE_CHECKPOINT);
  }

  boolean initialCorruptCheck() {
    return isOn(INITIAL_CORRUPT_CHECK);
  }

  boolean compactHashCheck() {
    return isOn(COMPACT_HASH_CHECK);
  }

  private boolean isOn(String alphaGate) {
    return given.getOrDefault(alphaGate, given.getOrDefault(ALL_ALPHA, false));
  }

  /** Returns the given gates that have no effect. */
  List<String> ineffective() {
    return given.keySet().stream()
        .filter(name -> KNOWN.contains(name) && !EFFECTIVE.contains(name))
        .filter(name -> !(ALWAYS_ON.contains(name) && given.getOrDefault(name, false)))
        .toList();
  }

  /** Returns the gates that etcd 3.7 lacks. etcd refuses them, but earlier Keelson releases accepted them. */
  List<String> unknown() {
    return given.keySet().stream().filter(name -> !KNOWN.contains(name)).toList();
  }
}
