package dev.keelson.agent.node.join;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.NodeRotation;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Gets the cluster's rotated CAs, trusts only them, and has the node's certificates signed by the first. */
public record CaAdoption(MemberTransport member, KnownServers servers, ServingCertificate serving, Trust others)
    implements RotationFollower.Adoption {
  /** The other parts of the agent that verify certificates. */
  @FunctionalInterface
  public interface Trust {
    void trust(List<X509Certificate> authorities) throws IOException;
  }

  @Override
  public Optional<String> adopt(String wanted) throws IOException, InterruptedException {
    var path = NodeRotation.AUTHORITIES_PATH;
    var authorities = Certificates.parse(new RestClient(member).read(path).path("authorities").asText(), path);
    if (!NodeRotation.id(authorities).equals(wanted)) {
      throw new IOException("the server has other CAs than those that this node was asked to use; if that lasts, run"
          + " \"keelson certs rotate-ca --finish\"");
    }
    servers.prepareForCas(authorities);
    member.adopt(authorities);
    others.trust(authorities);
    return serving.adopt(authorities) ? Optional.of(wanted) : Optional.empty();
  }
}
