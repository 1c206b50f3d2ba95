package dev.keelson.orchestrator.operations.join;

import java.util.List;
import java.util.Map;

/**
 * A server's request to join the cluster.
 *
 * @param needsPeerKeys whether it signs its peer certificate with the cluster's CA for peers
 * @param authorities fingerprints of the CA that is in its certificate directory already
 * @param settings the shared flags that its operator has set
 */
record JoinRequest(
    String name, List<String> peerUrls, boolean needsPeerKeys, List<String> authorities, Map<String, String> settings) {
  JoinRequest {
    peerUrls = List.copyOf(peerUrls);
    authorities = List.copyOf(authorities);
    settings = Map.copyOf(settings);
  }
}
