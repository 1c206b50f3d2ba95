package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.controller.certificate.ApprovalController;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.NodeCredentials;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests for a node's client certificate are approved without an administrator. */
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
    var pem = NodeCredentials.apply(node).pem().getBytes(StandardCharsets.US_ASCII);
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
  @ValueSource(strings = {"new", "lost", "broken"})
  void a_token_gets_any_other_name(String node) {
    assertEquals("Approved", decision(TOKEN, node).path("type").asText());
  }

  @Test
  void a_ready_node_renews_its_own_certificate() {
    assertEquals("Approved", decision("system:node:ready", "ready").path("type").asText());
  }
}
