package dev.keelson.orchestrator.pki;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.types.clientcmd.v1.Cluster;
import dev.keelson.orchestrator.types.clientcmd.v1.Config;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedAuthInfo;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedCluster;
import dev.keelson.orchestrator.types.clientcmd.v1.NamedContext;
import dev.keelson.orchestrator.types.clientcmd.v1.Preferences;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Writes a kubeconfig file. The names in it, and their order, are kubeadm's.
 *
 * @param server URL
 * @param authorities the CAs that verify the server
 */
public record Kubeconfig(String server, List<X509Certificate> authorities, String user, Identity identity) {
  private static final String CLUSTER = "kubernetes";

  public Kubeconfig {
    authorities = List.copyOf(authorities);
  }

  boolean isFor(String url, List<X509Certificate> roots, CertificateSpec form) {
    return server.equals(url) && authorities.equals(roots) && user.equals(form.commonName());
  }

  public String yaml() {
    var context = NamedContext.empty().setName(user + "@" + CLUSTER);
    context.editContext().setCluster(CLUSTER).setUser(user);
    var cluster = NamedCluster.empty().setName(CLUSTER);
    cluster.editCluster().setCertificateAuthorityData(bytes(Certificates.pem(authorities))).setServer(server);
    var credentials = NamedAuthInfo.empty().setName(user);
    credentials.editUser().setClientCertificateData(bytes(Certificates.pem(identity.chain())))
        .setClientKeyData(bytes(Keys.clientPem(identity)));
    var file = Config.empty().setApiVersion("v1").setKind("Config").setClusters(List.of(cluster))
        .setContexts(List.of(context)).setCurrentContext(context.name()).setPreferences(Preferences.empty())
        .setUsers(List.of(credentials));
    try {
      return mapper().writeValueAsString(file.json());
    } catch (JsonProcessingException broken) {
      throw new IllegalStateException("failed to encode the kubeconfig", broken);
    }
  }

  private static YAMLMapper mapper() {
    return YAMLMapper.builder()
        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
        .disable(YAMLGenerator.Feature.SPLIT_LINES)
        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
        .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
        .build();
  }

  /** Returns empty if the file does not exist, or has another format. */
  public static Optional<Kubeconfig> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      var config = Config.of(mapper().readTree(TextFile.read(file).text()));
      var cluster = config.clusters().isEmpty() ? Cluster.ABSENT : config.clusters().getFirst().cluster();
      var user = config.users().isEmpty() ? NamedAuthInfo.ABSENT : config.users().getFirst();
      var source = file.toString();
      var chain = Certificates.parse(text(user.user().clientCertificateData()), source);
      var key = Keys.parsePrivate(text(user.user().clientKeyData()), source);
      var authorities = Certificates.parse(text(cluster.certificateAuthorityData()), source);
      return chain.isEmpty() ? Optional.empty() : Optional.of(new Kubeconfig(
          cluster.server(), authorities, user.name(), new Identity(key, chain)));
    } catch (JsonProcessingException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
