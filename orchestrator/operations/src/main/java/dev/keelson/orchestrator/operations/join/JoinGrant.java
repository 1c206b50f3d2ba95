package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import java.util.List;
import java.util.Map;

/**
 * The response to a server that has been added as a learner.
 *
 * @param members all members, including the new one
 * @param keyFiles the cluster's private keys and CAs, by path in the certificate directory
 * @param tlsNames the {@code --tls-san} of the server that added it
 */
record JoinGrant(
    long clusterId, long memberId, List<LocalMember> members, Map<String, String> keyFiles, List<String> tlsNames) {
  JoinGrant {
    members = List.copyOf(members);
    keyFiles = Map.copyOf(keyFiles);
    tlsNames = List.copyOf(tlsNames);
  }

  @Override
  public String toString() {
    return "member " + Long.toHexString(memberId) + " of cluster " + Long.toHexString(clusterId);
  }
}
