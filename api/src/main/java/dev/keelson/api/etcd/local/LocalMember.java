package dev.keelson.api.etcd.local;

import java.util.List;

/**
 * A member of the cluster.
 *
 * @param name empty until the member has started for the first time
 */
public record LocalMember(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
  public LocalMember {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }
}
