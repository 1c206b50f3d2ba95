package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.RootCertificates;
import dev.keelson.orchestrator.pki.CaRotation;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyRotation;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The CAs, and the objects that publish them.
 *
 * @param url the URL of this server, for {@code cluster-info}
 */
record RotatedCas(ApiClient client, Supplier<ClusterKeys> keys, String url, InstantSource clock)
    implements RotatedKey {
  private static final ObjectKey AUTHENTICATION = new ObjectKey("kube-system", "extension-apiserver-authentication");
  private static final String REQUEST_HEADER_CA_KEY = "requestheader-client-ca-file";

  @Override
  public String command() {
    return RotationRoutes.AUTHORITIES;
  }

  @Override
  public List<String> operatorFlags() {
    return List.of("client-ca-file", "tls-cert-file", "root-ca-file", "cluster-signing-cert-file");
  }

  @Override
  public KeyRotation files() {
    return new CaRotation(new Issuer(clock, new SecureRandom()), clock);
  }

  @Override
  public NodeRotation nodes() {
    return NodeRotation.AUTHORITIES;
  }

  @Override
  public String id() {
    return NodeRotation.id(keys.get().rootAuthorities());
  }

  @Override
  public List<String> publish(KeyRotation.Stage stage) throws IOException {
    var currentKeys = keys.get();
    var pem = Certificates.pem(currentKeys.rootAuthorities());
    var tokens = new JoinTokens(client, url, currentKeys.rootAuthorities(), clock);
    tokens.replaceAuthorities();
    tokens.letNodesRead("keelson:authorities", NodeRotation.AUTHORITIES_PATH);
    var published = Selection.ofFields("metadata.name=" + RootCertificates.NAME);
    for (var map : client.list(ConfigMap.TYPE, published)) {
      FieldPatches.put(client, map, Map.of("ca.crt", pem));
    }
    for (var secret : RotatedTokenKey.tokenSecrets(client)) {
      FieldPatches.put(client, secret, "ca.crt", pem);
    }
    var authentication = client.find(ConfigMap.TYPE, AUTHENTICATION);
    if (authentication.isPresent()) {
      updateAggregationTrust(authentication.get(), currentKeys, stage);
    }
    return List.of();
  }

  /** Updates the CAs that aggregated API servers trust. Keeps the operator's CAs that other servers have added. */
  private void updateAggregationTrust(ConfigMap map, ClusterKeys currentKeys, KeyRotation.Stage stage)
      throws IOException {
    var kept = Certificates.parse(map.data().getOrZero(REQUEST_HEADER_CA_KEY), AUTHENTICATION.name()).stream()
        .filter(each -> stage != KeyRotation.Stage.NONE
            || !each.getSubjectX500Principal().getName().matches("CN=front-proxy-ca(@\\d+)?"));
    var proxies = Stream.concat(currentKeys.frontProxy().authorities().stream(), kept).distinct().toList();
    FieldPatches.put(client, map,
        Map.of("client-ca-file", Certificates.pem(currentKeys.clientAuthorities()), REQUEST_HEADER_CA_KEY,
            Certificates.pem(proxies)));
  }
}
