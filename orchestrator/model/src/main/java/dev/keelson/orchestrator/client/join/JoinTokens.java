package dev.keelson.orchestrator.client.join;

import static dev.keelson.orchestrator.client.ResourceTypes.CLUSTER_ROLE_BINDINGS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.DetachedSignature;
import dev.keelson.orchestrator.value.Times;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;

/**
 * Creates bootstrap tokens, and what nodes need to join with them: the signed information about the cluster, and
 * permission to request a certificate. These are the same objects as kubeadm's, under our own names.
 */
public final class JoinTokens {
  /** POST creates the server token, or a new one with {@code rotate}, and returns its {@code id} and {@code file}. */
  public static final String SERVER_TOKEN_PATH = "/keelson/v1/server-token";

  private static final String GROUP = "system:bootstrappers:keelson:nodes";
  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String FOR_NODES = "for nodes that join";
  private static final String RBAC = "rbac.authorization.k8s.io";
  private static final String CSR_ROLES = "system:certificates.k8s.io:certificatesigningrequests:";
  private static final ResourceType ROLES = new ResourceType(RBAC, "v1", "roles", "Role");
  private static final ResourceType ROLE_BINDINGS = new ResourceType(RBAC, "v1", "rolebindings", "RoleBinding");
  private static final ResourceType CLUSTER_ROLES = new ResourceType(RBAC, "v1", "clusterroles", "ClusterRole");
  private static final ObjectKey INFO = new ObjectKey("kube-public", "cluster-info");

  private final ApiClient client;
  private final String server;
  private final List<X509Certificate> authorities;
  private final InstantSource clock;

  /**
   * For one cluster.
   *
   * @param server the URL that {@code cluster-info} names
   * @param authorities the CAs of the API servers
   */
  public JoinTokens(ApiClient client, String server, List<X509Certificate> authorities, InstantSource clock) {
    this.client = client;
    this.server = server;
    this.authorities = List.copyOf(authorities);
    this.clock = clock;
  }

  /**
   * Makes a token valid, unless it is. The key of a server token is not stored.
   *
   * @param lifetime zero for unlimited
   */
  public void register(JoinToken token, Duration lifetime) throws IOException {
    make(ResourceTypes.SECRETS, "kube-system", secret(token, lifetime));
    admit();
    introduce();
    sign(token);
  }

  /** Whether {@code cluster-info} is signed with the token of that id, which is the last step of its registration. */
  public static boolean isRegistered(ApiClient client, String id) {
    return client.find(ResourceTypes.CONFIG_MAPS, INFO).filter(info -> info.path("data").has(signatureField(id)))
        .isPresent();
  }

  static String signatureField(String id) {
    return "jws-kubeconfig-" + id;
  }

  /** Invalidates the token with that id. */
  public void revoke(String id) {
    client.deleteIfThere(ResourceTypes.SECRETS, new ObjectKey("kube-system", secretName(id)), Deletion.usual());
  }

  /** Publishes the present CAs in {@code cluster-info}, if that exists, after the former ones were replaced. */
  public void replaceAuthorities() throws IOException {
    var kubeconfig = kubeconfig();
    var info = client.find(ResourceTypes.CONFIG_MAPS, INFO)
        .filter(there -> !there.at("/data/kubeconfig").asText().equals(kubeconfig));
    if (info.isEmpty()) {
      return;
    }
    // With the signatures: a machine that finds an outdated one gives up, because it looks like a wrong token.
    var patch = JsonNodeFactory.instance.objectNode();
    var data = patch.putObject("data").put("kubeconfig", kubeconfig);
    for (var secret : secrets()) {
      var id = value(secret, "token-id");
      if (info.get().path("data").has(signatureField(id))) {
        data.put(signatureField(id), DetachedSignature.of(kubeconfig, id, value(secret, "token-secret")));
      }
    }
    client.patch(ResourceTypes.CONFIG_MAPS, INFO, Patch.merge(patch));
  }

  /** Invalidates the node tokens that {@link #register} has made, and returns their number. */
  public int revokeNodeTokens() {
    var ids = secrets().stream().filter(secret -> value(secret, "description").equals(FOR_NODES))
        .map(secret -> value(secret, "token-id")).toList();
    ids.forEach(this::revoke);
    return ids.size();
  }

  private List<ObjectNode> secrets() {
    return client.list(ResourceTypes.SECRETS, new Selection("kube-system", "", "type=" + TYPE)).items();
  }

  private static String value(ObjectNode secret, String key) {
    return new String(Base64.getDecoder().decode(secret.path("data").path(key).asText("")), StandardCharsets.UTF_8);
  }

  /** Permits nodes to get a path that is no resource, with a role and a binding of that name. */
  public void letNodesRead(String name, String path) {
    var role = named(name);
    var rule = role.putArray("rules").addObject();
    rule.putArray("nonResourceURLs").add(path);
    rule.putArray("verbs").add("get");
    make(CLUSTER_ROLES, "", role);
    make(CLUSTER_ROLE_BINDINGS, "", binding(name, "ClusterRole", name, "Group", "system:nodes"));
  }

  private static String secretName(String id) {
    return "bootstrap-token-" + id;
  }

  private ObjectNode secret(JoinToken token, Duration lifetime) {
    var secret = named(secretName(token.id())).put("type", TYPE);
    var data = secret.putObject("stringData").put("token-id", token.id()).put("token-secret", token.secret())
        .put("usage-bootstrap-authentication", "true").put("usage-bootstrap-signing", "true")
        .put("auth-extra-groups", GROUP)
        .put("description", token.isForServers() ? "for servers and nodes that join" : FOR_NODES);
    if (!lifetime.isZero()) {
      data.put("expiration", Times.seconds(clock.instant().plus(lifetime)));
    }
    return secret;
  }

  /** Publishes the information for joining machines. */
  private void introduce() throws IOException {
    var role = named("keelson:cluster-info");
    var rule = role.putArray("rules").addObject();
    rule.putArray("apiGroups").add("");
    rule.putArray("resources").add("configmaps");
    rule.putArray("resourceNames").add(INFO.name());
    rule.putArray("verbs").add("get");
    make(ROLES, INFO.namespace(), role);
    make(ROLE_BINDINGS, INFO.namespace(),
        binding("keelson:cluster-info", "Role", "keelson:cluster-info", "User", "system:anonymous"));

    var info = named(INFO.name());
    info.putObject("data").put("kubeconfig", kubeconfig());
    make(ResourceTypes.CONFIG_MAPS, INFO.namespace(), info);
  }

  private String kubeconfig() throws IOException {
    var kubeconfig = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Config");
    kubeconfig.putArray("clusters").addObject().put("name", "").putObject("cluster").put("server", server).put(
        "certificate-authority-data",
        Base64.getEncoder().encodeToString(Certificates.pem(authorities).getBytes(StandardCharsets.US_ASCII)));
    return new YAMLMapper().writeValueAsString(kubeconfig);
  }

  /** A controller does the same, but none runs for some seconds after a start or the loss of a server. */
  private void sign(JoinToken token) {
    var data = client.get(ResourceTypes.CONFIG_MAPS, INFO).path("data");
    var field = signatureField(token.id());
    var signature = DetachedSignature.of(data.path("kubeconfig").asText(), token.id(), token.secret());
    if (!signature.equals(data.path(field).asText())) {
      putInfo(field, signature);
    }
  }

  private void putInfo(String field, String value) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("data").put(field, value);
    client.patch(ResourceTypes.CONFIG_MAPS, INFO, Patch.merge(patch));
  }

  private void admit() {
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-ask", "ClusterRole", "system:node-bootstrapper", "Group", GROUP));
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-join", "ClusterRole", CSR_ROLES + "nodeclient", "Group", GROUP));
    make(CLUSTER_ROLE_BINDINGS, "",
        binding("keelson:nodes-renew", "ClusterRole", CSR_ROLES + "selfnodeclient", "Group", "system:nodes"));
    make(CLUSTER_ROLES, "", joiningRole());
    make(CLUSTER_ROLE_BINDINGS, "", binding("keelson:joining", "ClusterRole", "keelson:joining", "Group", GROUP));
  }

  /**
   * To see whether a node's name is taken, the servers' addresses, and the cluster's settings. The routes for servers
   * check the token.
   */
  private static ObjectNode joiningRole() {
    var role = named("keelson:joining");
    var rules = role.putArray("rules");
    var nodes = rules.addObject();
    nodes.putArray("apiGroups").add("");
    nodes.putArray("resources").add("nodes");
    nodes.putArray("verbs").add("get");
    var servers = rules.addObject();
    servers.putArray("apiGroups").add("");
    servers.putArray("resources").add("endpoints");
    servers.putArray("resourceNames").add("kubernetes");
    servers.putArray("verbs").add("get");
    var settings = rules.addObject();
    settings.putArray("nonResourceURLs").add(DiscoveredCluster.SETTINGS_PATH);
    settings.putArray("verbs").add("get");
    var join = rules.addObject();
    join.putArray("nonResourceURLs").add(JoinSession.CHALLENGE_PATH).add(JoinSession.CHECK_PATH)
        .add(JoinSession.MEMBER_PATH);
    join.putArray("verbs").add("post");
    return role;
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
    if (client.find(type, new ObjectKey(namespace, object.path("metadata").path("name").asText())).isEmpty()) {
      client.createIfAbsent(type, namespace, object);
    }
  }
}
