package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.controller.certificate.ApprovalController;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests for a node's certificates are approved without an administrator. */
final class JoinApprovalLiveTest {
  private static final ResourceType REQUESTS = ResourceTypes.CERTIFICATE_SIGNING_REQUESTS;
  private static final String TOKEN = "system:bootstrap:abcdef";

  private static LiveApi api;
  private static ApiClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    admin = api.admin();
    grant(TOKEN, "system:node-bootstrapper", "system:certificates.k8s.io:certificatesigningrequests:nodeclient");
    grant("system:node:ready", "system:node-bootstrapper",
        "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient");
    admin.create(ResourceTypes.NODES, "",
        Yaml.object("{metadata: {name: restored}, status: {conditions: [{type: Ready, status: 'True'}]}}"));
    new RestoreNotice(admin).publish(1);
    Map.of("ready", "True", "lost", "Unknown", "broken", "False").forEach((name, ready) ->
        admin.create(ResourceTypes.NODES, "", Yaml.object(
            "{metadata: {name: %s}, status: {conditions: [{type: Ready, status: '%s'}]}}".formatted(name, ready))));
    api.run("certificate-controller", 1, ApprovalController::new);
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static void grant(String user, String... roles) {
    var bindings = new ResourceType("rbac.authorization.k8s.io", "v1", "clusterrolebindings", "ClusterRoleBinding");
    for (var role : roles) {
      admin.create(bindings, "", Yaml.object(("{metadata: {generateName: test-}, subjects: [{kind: User, name: '%s'}],"
          + " roleRef: {kind: ClusterRole, name: '%s'}}").formatted(user, role)));
    }
    var review = "{spec: {resourceAttributes: {verb: create, group: certificates.k8s.io,"
        + " resource: certificatesigningrequests, subresource: "
        + roles[roles.length - 1].replaceAll(".*:", "") + "}}}";
    var reviews = new ResourceType("authorization.k8s.io", "v1", "selfsubjectaccessreviews", "SelfSubjectAccessReview");
    var patience = new Patience();
    while (!api.user(user).create(reviews, "", Yaml.object(review)).at("/status/allowed").asBoolean()) {
      assertTrue(patience.lasts(), "never permitted");
    }
  }

  private static JsonNode decision(String user, String node) {
    var pem = NodeCredentials.createCsr(node).pem().getBytes(StandardCharsets.US_ASCII);
    var key = ObjectKey.of(api.user(user).create(REQUESTS, "", Yaml.object("{metadata: {generateName: node-}, spec: {"
        + "signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [digital signature, client auth], request: "
        + Base64.getEncoder().encodeToString(pem) + "}}")));
    var patience = new Patience();
    while (admin.get(REQUESTS, key).at("/status/conditions").isEmpty()) {
      assertTrue(patience.lasts(), "never decided");
    }
    return admin.get(REQUESTS, key).at("/status/conditions/0");
  }

  @Test
  void a_token_cannot_take_the_name_of_a_ready_node() {
    var decision = decision(TOKEN, "ready");

    assertEquals("Denied", decision.path("type").asText());
    assertTrue(decision.path("message").asText().startsWith("a node named \"ready\" already exists and is Ready."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"new", "lost", "broken", "restored"})
  void a_token_gets_any_other_name(String node) {
    assertEquals("Approved", decision(TOKEN, node).path("type").asText());
  }

  @Test
  void a_ready_node_renews_its_own_certificate() {
    assertEquals("Approved", decision("system:node:ready", "ready").path("type").asText());
  }

  private static ObjectKey requestServing(String user, String node, String host, String address) {
    var names = new ServingNames(List.of(host), List.of(InetAddress.ofLiteral(address)));
    var pem = NodeCredentials.createCsr(node, names).pem().getBytes(StandardCharsets.US_ASCII);
    return ObjectKey.of(api.user(user).create(REQUESTS, "", Yaml.object("{metadata: {generateName: csr-}, spec: {"
        + "signerName: kubernetes.io/kubelet-serving, usages: [digital signature, server auth], request: "
        + Base64.getEncoder().encodeToString(pem) + "}}")));
  }

  private static void createNode(String name, String... addresses) {
    var node = Yaml.object("{metadata: {name: %s}}".formatted(name));
    for (var address : addresses) {
      node.withArray("/status/addresses").addObject().put("type", "InternalIP").put("address", address);
    }
    admin.create(ResourceTypes.NODES, "", node);
  }

  @Test
  void a_serving_certificate_is_approved_only_for_the_nodes_own_name_and_addresses() {
    var apiAddress = admin.get(ResourceTypes.SERVICES, new ObjectKey("default", "kubernetes"))
        .at("/spec/clusterIP").asText();
    createNode("other", "192.0.2.2");
    createNode("kubernetes", "192.0.2.3");
    createNode("own", "192.0.2.1", "192.0.2.2", apiAddress);
    var own = "system:node:own";
    for (var user : List.of(own, "system:node:kubernetes")) {
      grant(user, "system:node-bootstrapper", "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient");
    }
    var pending = List.of(
        requestServing(own, "own", "other", "192.0.2.1"),
        requestServing(own, "own", "own", "192.0.2.9"),
        requestServing(own, "own", "own", "192.0.2.2"),
        requestServing(own, "own", "own", apiAddress),
        requestServing(TOKEN, "own", "own", "192.0.2.1"),
        requestServing("system:node:kubernetes", "kubernetes", "kubernetes", "192.0.2.3"));
    var valid = requestServing(own, "own", "own", "192.0.2.1");

    var patience = new Patience();
    while (admin.get(REQUESTS, valid).at("/status/conditions").isEmpty()) {
      assertTrue(patience.lasts(), "never decided");
    }
    assertEquals("Approved", admin.get(REQUESTS, valid).at("/status/conditions/0/type").asText());
    // The only worker has seen the earlier requests before the valid one.
    pending.forEach(key -> assertTrue(admin.get(REQUESTS, key).at("/status/conditions").isEmpty(), key::name));
  }
}
