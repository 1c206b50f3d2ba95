package dev.keelson.api.etcd.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code --feature-gates}, which replaces the experimental flags in etcd 3.6. */
record FeatureGates(Map<String, Boolean> given) {
  private static final String FLAG = "feature-gates";
  private static final String LEASE_CHECKPOINT = "LeaseCheckpoint";
  /** Sets every alpha gate that is not listed, including {@code LeaseCheckpoint}. */
  private static final String ALL_ALPHA = "AllAlpha";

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
    return given.keySet().stream().filter(name -> !name.equals(LEASE_CHECKPOINT) && !name.equals(ALL_ALPHA)).toList();
  }
}
