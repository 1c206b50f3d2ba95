package dev.keelson.api.etcd.local;

import java.util.List;

/** A member of the cluster. Its name is empty until its first start. */
public record LocalMember(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
  public LocalMember {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }
}
