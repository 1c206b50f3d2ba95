package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server of webhooks that is well, slow, broken or absent, and what becomes of writes then. */
final class WebhooksLiveTest {
  private static final ResourceType WEBHOOKS = new ResourceType(
      "admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration");
  private static final String ALL = "{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}";

  private static LiveApi api;
  private static WebhookServer server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.start(directory);
    server = new WebhookServer(api);
  }

  @AfterAll
  static void stop() {
    server.close();
    api.close();
  }

  /** The last webhook refuses objects that are called as the configuration is, which shows when it is in force. */
  private static void configure(String name, String namespace, String... webhooks) {
    var all = new StringBuilder("{metadata: {name: " + name + "}, webhooks: [");
    for (int i = 0; i < webhooks.length; i++) {
      all.append("{name: w").append(i).append(".example.com, admissionReviewVersions: [v1], sideEffects: None,")
          .append(" namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ").append(namespace).append("}}, ")
          .append(webhooks[i]).append("}, ");
    }
    all.append("{name: last.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: ")
        .append(server.client("/no")).append(", rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE],")
        .append(" resources: [limitranges]}], matchConditions: [{name: n, expression: \"request.name == '")
        .append(name).append("'\"}]}]}");
    api.admin().create(WEBHOOKS, "", Yaml.object(all.toString()));
    var patience = new Patience();
    var marker = "{metadata: {name: " + name + "}}";
    while (isTaken("limitranges", "LimitRange", marker)) {
      assertTrue(patience.lasts(), "never in force");
    }
  }

  private static boolean isTaken(String plural, String kind, String yaml) {
    var type = new ResourceType("", "v1", plural, kind);
    var object = Yaml.object(yaml);
    try {
      api.admin().create(type, "default", object);
      api.admin().delete(type, new ObjectKey("default", object.path("metadata").path("name").asText()),
          Deletion.defaults());
      return true;
    } catch (Refusal refused) {
      return false;
    }
  }

  private static void forget(String name) {
    api.admin().delete(WEBHOOKS, new ObjectKey("", name), Deletion.defaults());
  }

  private static ObjectNode map(String name) {
    return Yaml.object("{metadata: {name: " + name + "}}");
  }

  private static String refusal(Runnable write) {
    return String.valueOf(assertThrows(Refusal.class, write::run).getMessage());
  }

  @Test
  void one_without_rules_is_asked_about_nothing() {
    configure("no-rules", "default", "clientConfig: " + server.absent());
    api.admin().create(ResourceTypes.CONFIG_MAPS, "default", map("free"));
    forget("no-rules");
  }

  @Test
  void one_that_is_slow_is_not_waited_for_longer_than_it_may_take() {
    configure("slow", "default", "timeoutSeconds: 1, clientConfig: " + server.client("/slow")
        + ", rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]");
    var refusal = refusal(() -> api.admin().create(ResourceTypes.CONFIG_MAPS, "default", map("waits")));
    assertTrue(refusal.startsWith("Internal error occurred: failed calling webhook \"w0.example.com\": failed to call"
        + " webhook: Post \"https://127.0.0.1:"), refusal);
    assertTrue(refusal.endsWith("/slow?timeout=1s\": context deadline exceeded"), refusal);
    forget("slow");
  }

  @Test
  void one_that_is_broken_is_a_no_where_it_has_to_be() {
    var rules = "rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]";
    configure("broken", "default", "failurePolicy: Ignore, clientConfig: " + server.client("/broken") + ", " + rules);
    api.admin().create(ResourceTypes.SECRETS, "default", map("s"));
    forget("broken");
    configure("strict", "default", "failurePolicy: Fail, clientConfig: " + server.client("/broken") + ", " + rules);
    assertTrue(refusal(() -> api.admin().create(ResourceTypes.SECRETS, "default", map("t")))
        .contains("failed calling webhook \"w0.example.com\""));
    forget("strict");
  }

  @Test
  void subresources_are_seen_as_themselves() {
    var admin = api.admin();
    configure("sub", "default", "clientConfig: " + server.client("/yes") + ", rules: [" + ALL + "]");
    var pod = new ObjectKey("default", "p");
    admin.create(ResourceTypes.PODS, "default", Yaml.object(
        "{metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}"));
    admin.create(ResourceTypes.REPLICA_SETS, "default", Yaml.object("{metadata: {name: r}, spec: {replicas: 0,"
        + " selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c,"
        + " image: i}]}}}}"));
    admin.put(ResourceTypes.REPLICA_SETS, new ObjectKey("default", "r"), "scale",
        Yaml.object("{metadata: {name: r, namespace: default}, spec: {replicas: 1}}"));
    admin.post(ResourceTypes.PODS, pod, "binding",
        Yaml.object("{metadata: {name: p}, target: {kind: Node, name: nowhere}}"));
    refusal(() -> admin.post(ResourceTypes.PODS, pod, "exec", Yaml.object("{}")));
    admin.post(ResourceTypes.SERVICE_ACCOUNTS, new ObjectKey("default", "default"), "token", Yaml.object("{spec: {}}"));
    admin.post(ResourceTypes.PODS, pod, "eviction", Yaml.object("{metadata: {name: p}}"));
    assertEquals(List.of("UPDATE replicasets/scale Scale r", "CREATE pods/binding Binding p",
        "CONNECT pods/exec PodExecOptions p", "CREATE serviceaccounts/token TokenRequest default",
        "CREATE pods/eviction Eviction p"),
        server.requests().stream().filter(request -> request.has("subResource") && isOfTest(request.path("name")
            .asText())).map(WebhooksLiveTest::shown).toList());
    forget("sub");
  }

  private static boolean isOfTest(String name) {
    return List.of("p", "r", "default").contains(name);
  }

  private static String shown(com.fasterxml.jackson.databind.JsonNode request) {
    assertEquals(request.path("kind").path("kind"), request.path("object").path("kind"));
    return "%s %s/%s %s %s".formatted(request.path("operation").asText(),
        request.path("resource").path("resource").asText(), request.path("subResource").asText(),
        request.path("kind").path("kind").asText(), request.path("name").asText());
  }

  @Test
  void one_that_is_absent_stops_neither_heartbeats_nor_repairs(@TempDir Path directory) {
    try (var own = LiveApi.start(directory)) {
      var admin = own.admin();
      admin.create(WEBHOOKS, "", Yaml.object("{metadata: {name: all}, webhooks: [{name: all.example.com,"
          + " admissionReviewVersions: [v1], sideEffects: None, clientConfig: " + server.absent() + ", rules: [" + ALL
          + "]}]}"));
      var patience = new Patience();
      for (int i = 0; isCreated(own, "m" + i); i++) {
        assertTrue(patience.lasts(), "never in force");
      }
      for (var namespace : List.of("kube-node-lease", "kube-system")) {
        var lease = admin.create(ResourceTypes.LEASES, namespace, map("l"));
        admin.update(ResourceTypes.LEASES, lease.set("spec", Yaml.node("{holderIdentity: me}")));
      }
      admin.delete(WEBHOOKS, new ObjectKey("", "all"), Deletion.defaults());
    }
  }

  private static boolean isCreated(LiveApi own, String name) {
    try {
      own.admin().create(ResourceTypes.CONFIG_MAPS, "default", map(name));
      return true;
    } catch (Refusal refused) {
      return false;
    }
  }
}
