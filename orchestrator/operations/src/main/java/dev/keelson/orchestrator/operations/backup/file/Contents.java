package dev.keelson.orchestrator.operations.backup.file;

import java.util.Map;

/**
 * The files in a backup, besides the store.
 *
 * @param keys the cluster's keys, as texts by their path in the certificate directory
 * @param config the server's {@code config.yaml} and {@code config.yaml.d/NAME.yaml}, if it has any
 * @param named the other files that the server's flags name, by path: relative if in the certificate directory, else
 *     absolute
 */
public record Contents(Map<String, String> keys, Map<String, String> config, Map<String, String> named) {
  public Contents {
    keys = Map.copyOf(keys);
    config = Map.copyOf(config);
    named = Map.copyOf(named);
  }

  @Override
  public String toString() {
    return keys.size() + " key files and " + (config.size() + named.size()) + " configuration files";
  }
}
