package dev.keelson.agent.program;

import dev.keelson.agent.node.PeerProbes;
import dev.keelson.agent.node.join.CaAdoption;
import dev.keelson.agent.node.join.MemberTransport;
import dev.keelson.agent.node.join.RotationFollower;
import dev.keelson.agent.node.join.ServingCertificate;
import dev.keelson.agent.server.NodeServer;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.agent.volume.backup.Gateway;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.account.AccountTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.liveness.KernelProbe;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.tunnel.TunnelClient;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * An agent's connections to the API, whose credentials a rotation of the cluster's keys replaces.
 *
 * @param own reads this node and its pods
 * @param cluster reads the network objects of all nodes
 */
record NodeAccess(Transport own, Transport cluster) {
  List<RotationFollower> followRotations(
      AgentSettings settings, NodeServer server, ServingCertificate serving, Volumes volumes) {
    RotationFollower.Adoption authorities = own instanceof MemberTransport member
        ? new CaAdoption(member, settings.cluster().servers(), serving, trusted -> {
          server.trust(trusted);
          renewAccount();
        })
        : _ -> Optional.of(NodeRotation.UNMANAGED);
    var client = new RestClient(own);
    return List.of(RotationFollower.start(NodeRotation.AUTHORITIES, settings.name(), client, authorities),
        RotationFollower.start(NodeRotation.TOKENS, settings.name(), client, wanted -> {
          renewAccount();
          volumes.renewTokens();
          return Optional.of(wanted);
        }));
  }

  static TunnelClient tunnel(AgentSettings settings, InetSocketAddress listening) throws IOException {
    return TunnelClient.start(
        settings.name(), listening, settings.cluster().kubeconfigs(), settings.cluster().servers().learned());
  }

  /** Returns the server that this node uses, or another one if that is down. */
  static Gateway gateway(AgentSettings settings) throws IOException {
    var kubeconfigs = settings.cluster().kubeconfigs();
    try (var servers = ServerRing.read(kubeconfigs, settings.cluster().servers().learned(), "kubelet")) {
      var _ = servers.send(new Transport.Request("GET", "/api", "", new byte[0]));
      return new Gateway(servers.url(), Certificates.pem(Kubeconfig.authorities(kubeconfigs.getFirst())));
    } catch (Unreachable failed) {
      throw new IOException("cannot reach a server: " + failed.getMessage(), failed);
    }
  }

  static PeerProbes peerProbes(AgentSettings settings, Lister<Node> nodes) {
    return new PeerProbes(settings.name(), nodes::all, KernelProbe.DEFAULT::probe,
        node -> settings.cluster().servers().learned().suspect(url -> Machines.isHostOf(node, url)));
  }

  private void renewAccount() {
    if (cluster instanceof AccountTransport account) {
      account.renewAtNextRequest();
    }
  }
}
