package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.value.Times;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Creates bootstrap tokens, and what nodes need to join with them: the signed information about the cluster, and
 * permission to request a certificate. These are the same objects as kubeadm's, under our own names.
 */
public final class JoinTokens {
  private static final String GROUP = "system:bootstrappers:keelson:nodes";
  private static final String RBAC = "rbac.authorization.k8s.io";
  private static final String CSR_ROLES = "system:certificates.k8s.io:certificatesigningrequests:";
  private static final ResourceType CLUSTER_ROLE_BINDINGS =
      new ResourceType(RBAC, "v1", "clusterrolebindings", "ClusterRoleBinding");
  private static final ResourceType ROLES = new ResourceType(RBAC, "v1", "roles", "Role");
  private static final ResourceType ROLE_BINDINGS = new ResourceType(RBAC, "v1", "rolebindings", "RoleBinding");
  private static final ObjectKey ROOT = new ObjectKey("kube-system", "kube-root-ca.crt");

  private final ApiClient client;
  private final InstantSource clock;
  private final RandomGenerator random;

  /** {@code random} must be cryptographically secure. */
  public JoinTokens(ApiClient client, InstantSource clock, RandomGenerator random) {
    this.client = client;
    this.clock = clock;
    this.random = random;
  }

  /**
   * Creates a bootstrap token: everybody who has it can join.
   *
   * @param servers as nodes reach them
   * @param lifetime zero for unlimited
   */
  public String create(List<String> servers, Duration lifetime) throws IOException {
    introduce(servers.getFirst());
    admit();
    var token = JoinToken.forNodes(random);
    client.create(ResourceTypes.SECRETS, "kube-system", token(token.id(), token.secret(), lifetime));
    return new JoinTicket(token, servers).text();
  }

  private ObjectNode token(String id, String secret, Duration lifetime) {
    var token = JsonNodeFactory.instance.objectNode().put("type", "bootstrap.kubernetes.io/token");
    token.putObject("metadata").put("name", "bootstrap-token-" + id);
    var data = token.putObject("stringData").put("token-id", id).put("token-secret", secret)
        .put("usage-bootstrap-authentication", "true").put("usage-bootstrap-signing", "true")
        .put("auth-extra-groups", GROUP).put("description", "for nodes that join");
    if (!lifetime.isZero()) {
      data.put("expiration", Times.seconds(clock.instant().plus(lifetime)));
    }
    return token;
  }

  /** Publishes the information for joining nodes; the cluster signs it with each token. */
  private void introduce(String server) throws IOException {
    var authority = client.get(ResourceTypes.CONFIG_MAPS, ROOT).path("data").path("ca.crt").asText();
    var kubeconfig = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Config");
    kubeconfig.putArray("clusters").addObject().put("name", "").putObject("cluster").put("server", server).put(
        "certificate-authority-data",
        Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.US_ASCII)));
    var info = named("cluster-info");
    info.putObject("data").put("kubeconfig", new YAMLMapper().writeValueAsString(kubeconfig));
    make(ResourceTypes.CONFIG_MAPS, "kube-public", info);

    var role = named("keelson:cluster-info");
    var rule = role.putArray("rules").addObject();
    rule.putArray("apiGroups").add("");
    rule.putArray("resources").add("configmaps");
    rule.putArray("resourceNames").add("cluster-info");
    rule.putArray("verbs").add("get");
    make(ROLES, "kube-public", role);
    make(ROLE_BINDINGS, "kube-public",
        binding("keelson:cluster-info", "Role", "keelson:cluster-info", "User", "system:anonymous"));
  }

  private void admit() {
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-ask", "ClusterRole", "system:node-bootstrapper", "Group", GROUP));
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-join", "ClusterRole", CSR_ROLES + "nodeclient", "Group", GROUP));
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-renew", "ClusterRole", CSR_ROLES + "selfnodeclient", "Group", "system:nodes"));
  }

  private static ObjectNode binding(String name, String roleKind, String role, String kind, String subject) {
    var binding = named(name);
    binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", roleKind).put("name", role);
    binding.putArray("subjects").addObject().put("apiGroup", RBAC).put("kind", kind).put("name", subject);
    return binding;
  }

  private static ObjectNode named(String name) {
    var object = JsonNodeFactory.instance.objectNode();
    object.putObject("metadata").put("name", name);
    return object;
  }

  /** Unless it is there: then it may have been changed on purpose. */
  private void make(ResourceType type, String namespace, ObjectNode object) {
    client.createIfAbsent(type, namespace, object);
  }
}
