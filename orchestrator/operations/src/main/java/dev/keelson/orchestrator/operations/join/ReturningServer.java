package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.cluster.PeerUrls;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinSession;
import dev.keelson.orchestrator.client.join.ServerJoinClient;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request with which a former member asks whether it is still a member, and updates its peer URLs.
 *
 * @param member its id, in hexadecimal
 * @param peerUrls empty to change nothing
 */
public record ReturningServer(String member, List<String> peerUrls) {
  private static final Logger LOG = LoggerFactory.getLogger(ReturningServer.class);

  public ReturningServer {
    peerUrls = List.copyOf(peerUrls);
  }

  /** Returns whether the cluster has the member. Throws if the cluster refuses or is unreachable. */
  public boolean send(DiscoveredCluster cluster) {
    try (var transport = cluster.connect()) {
      var response = new ServerJoinClient(cluster, new SecureRandom())
          .exchange(new RestClient(transport), JoinSession.MEMBER_PATH, Records.encode(this));
      return Records.decode(response, Boolean.class).orElseThrow(() -> new UserError("the response of "
          + cluster.server() + " is malformed: use the same version of keelson on all servers"));
    }
  }

  /** Handles the request on the cluster's side; empty if the request is of another kind. */
  static Optional<byte[]> handle(byte[] request, StoreMembers members) {
    return Records.decode(request, ReturningServer.class).map(server -> Records.encode(server.update(members)));
  }

  private boolean update(StoreMembers members) {
    var known = members.list().stream().filter(each -> Long.toHexString(each.id()).equals(member)).findFirst();
    if (known.isPresent() && !peerUrls.isEmpty() && !peerUrls.equals(known.get().peerUrls())) {
      try {
        members.updatePeerUrls(known.get().id(), PeerUrls.validateAndSort(peerUrls));
      } catch (PeerUrls.InvalidUrlException invalid) {
        throw Refusals.badRequest("invalid --initial-advertise-peer-urls: " + invalid.getMessage());
      }
      LOG.info("The server {} has moved to {}", known.get().name(), peerUrls);
    }
    return known.isPresent();
  }
}
