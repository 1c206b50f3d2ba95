package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What writes to subresources keep and cause. The expectations were compared with kube-apiserver. */
final class SubresourcesLiveTest {
  private static final ResourceType REQUESTS = ResourceTypes.CERTIFICATE_SIGNING_REQUESTS;
  private static final String POD = "{containers: [{name: c, image: i}]}";
  private static final String WORKLOAD =
      "{selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: " + POD + "}}";
  private static final String METADATA = "{labels: {mark: x}, annotations: {mark: x}, finalizers: [a.io/mark],"
      + " ownerReferences: [{apiVersion: v1, kind: Node, name: mark, uid: u}]}";

  private static LiveApi api;
  private static ApiClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    admin = api.admin();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void a_token_is_not_issued_for_another_account_of_the_same_name() {
    var key = ObjectKey.of(admin.create(ResourceTypes.SERVICE_ACCOUNTS, "default", Yaml.object("metadata: {name: t}")));
    var request = Yaml.object("{metadata: {uid: earlier}, spec: {}}");
    assertEquals(Reason.CONFLICT,
        assertThrows(Refusal.class, () -> admin.post(ResourceTypes.SERVICE_ACCOUNTS, key, "token", request)).reason());
  }

  @Test
  void a_patch_of_the_status_alone_keeps_the_rest_and_its_preconditions() {
    var key = ObjectKey.of(admin.create(ResourceTypes.PODS, "default",
        Yaml.object("{metadata: {generateName: t, labels: {a: b}, finalizers: [a.io/b]}, spec: " + POD + "}")));
    var before = admin.get(ResourceTypes.PODS, key);
    var seen = "{metadata: {resourceVersion: '" + Metadata.resourceVersion(before) + "'}, status: {podIP: 10.0.0.1}}";

    var after = patch(ResourceTypes.PODS, key, "status", seen);

    assertEquals("10.0.0.1", after.at("/status/podIPs/0/ip").asText());
    for (var kept : new String[] {"/spec", "/metadata/labels", "/metadata/finalizers", "/status/qosClass"}) {
      assertEquals(before.at(kept), after.at(kept), kept);
    }
    assertEquals(after, admin.get(ResourceTypes.PODS, key));
    Function<String, Reason> refused =
        body -> assertThrows(Refusal.class, () -> patch(ResourceTypes.PODS, key, "status", body)).reason();
    assertEquals(Reason.CONFLICT, refused.apply(seen));
    assertEquals(Reason.INVALID, refused.apply("{metadata: {uid: other}, status: {phase: Running}}"));
    assertEquals(Reason.INVALID, refused.apply("{status: {phase: 1}}"));
  }

  private static ObjectKey create(ResourceType type, String namespace, String spec) {
    var object = Yaml.object("{metadata: {generateName: t}, spec: " + spec + "}");
    return ObjectKey.of(admin.create(type, namespace, object));
  }

  private static ObjectKey signingRequest() {
    var pem = NodeCredentials.createCsr("n").pem().getBytes(StandardCharsets.US_ASCII);
    return create(REQUESTS, "",
        "{signerName: a.io/b, usages: [client auth], request: " + Base64.getEncoder().encodeToString(pem) + "}");
  }

  private static ObjectNode patch(ResourceType type, ObjectKey key, String subresource, String body) {
    return admin.patch(type, key, new Patch("application/merge-patch+json", Yaml.object(body), subresource, ""));
  }

  private static String marked(JsonNode object) {
    return Stream.of("labels", "annotations", "finalizers", "ownerReferences")
        .filter(field -> object.path("metadata").path(field).toString().contains("mark"))
        .collect(Collectors.joining(" "));
  }

  private static String kept(ResourceType type, ObjectKey key, String subresource) {
    patch(type, key, subresource, "{metadata: " + METADATA + "}");
    return marked(admin.get(type, key));
  }

  @Test
  void each_subresource_keeps_its_part_of_the_metadata() {
    var all = "labels annotations finalizers ownerReferences";
    var pods = ResourceTypes.PODS;
    var deployments = ResourceTypes.DEPLOYMENTS;
    var levels = new ResourceType(
        "flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations", "PriorityLevelConfiguration");

    assertEquals(all, kept(REQUESTS, signingRequest(), "approval"));
    assertEquals(all, kept(REQUESTS, signingRequest(), "status"));
    assertEquals(all, kept(ResourceTypes.NODES, create(ResourceTypes.NODES, "", "{}"), "status"));
    assertEquals("labels annotations finalizers", kept(pods, create(pods, "default", POD), "status"));
    assertEquals("", kept(pods, create(pods, "default", POD), "ephemeralcontainers"));
    assertEquals("annotations finalizers ownerReferences",
        kept(deployments, create(deployments, "default", WORKLOAD), "status"));
    assertEquals("", kept(deployments, create(deployments, "default", WORKLOAD), "scale"));
    assertEquals("", kept(levels, create(levels, "", "{type: Limited, limited: {limitResponse: {type: Reject}}}"),
        "status"));
  }

  @Test
  void finalize_keeps_metadata_and_finalizers_but_not_the_status() {
    var key = create(ResourceTypes.NAMESPACES, "", "{}");
    var wanted = Yaml.object("{apiVersion: v1, kind: Namespace, metadata: " + METADATA
        + ", spec: {finalizers: [a.io/b]}, status: {phase: Terminating}}");
    Metadata.of(wanted).put("name", key.name());

    var stored = admin.put(ResourceTypes.NAMESPACES, key, "finalize", wanted);

    assertEquals("labels annotations finalizers ownerReferences", marked(stored));
    assertEquals(Yaml.node("{finalizers: [a.io/b]}"), stored.path("spec"));
    assertEquals("Active", stored.at("/status/phase").asText());
  }

  @Test
  void an_approval_gets_its_times_and_stays() {
    var key = signingRequest();
    var approved = patch(REQUESTS, key, "approval", "{status: {conditions: [{type: Approved, status: 'True'}]}}")
        .at("/status/conditions/0");
    assertTrue(approved.hasNonNull("lastUpdateTime") && approved.hasNonNull("lastTransitionTime"), approved::toString);

    var failed = patch(REQUESTS, key, "status",
        "{status: {conditions: [{type: Approved, status: 'True', reason: Other}, {type: Failed, status: 'True'}]}}");
    assertEquals(approved, failed.at("/status/conditions/0"));
    assertTrue(failed.at("/status/conditions/1").hasNonNull("lastUpdateTime"));
    assertEquals(Reason.INVALID,
        assertThrows(Refusal.class, () -> patch(REQUESTS, key, "approval", "{status: {conditions: []}}")).reason());
  }

  @Test
  void a_binding_is_no_new_generation_and_an_eviction_leaves_a_condition() {
    var key = create(ResourceTypes.PODS, "default", POD);
    var created = admin.get(ResourceTypes.PODS, key);
    var named = "metadata: {name: " + key.name() + "}";

    admin.post(ResourceTypes.PODS, key, "binding", Yaml.object("{" + named + ", target: {name: w1}}"));
    var bound = admin.get(ResourceTypes.PODS, key);
    assertEquals(1, Metadata.generation(bound));
    assertEquals(created.at("/metadata/managedFields"), bound.at("/metadata/managedFields"));

    assertEquals("BestEffort", patch(ResourceTypes.PODS, key, "status", "{status: {phase: Running, qosClass: null}}")
        .at("/status/qosClass").asText());
    admin.post(ResourceTypes.PODS, key, "eviction", Yaml.object("{" + named + "}"));
    var condition = admin.get(ResourceTypes.PODS, key).at("/status/conditions/1");
    assertEquals("DisruptionTarget True EvictionByEvictionAPI",
        Stream.of("type", "status", "reason").map(name -> condition.path(name).asText())
            .collect(Collectors.joining(" ")));
  }

  @Test
  void annotations_of_a_deployment_are_a_new_generation_unless_they_come_with_the_status() {
    var type = ResourceTypes.DEPLOYMENTS;
    var key = create(type, "default", WORKLOAD);

    assertEquals(1, Metadata.generation(patch(type, key, "status", "{metadata: {annotations: {a: b}}}")));
    assertEquals(1, Metadata.generation(patch(type, key, "", "{metadata: {labels: {a: c}}}")));
    assertEquals(2, Metadata.generation(patch(type, key, "", "{metadata: {annotations: {a: c}}}")));
  }

  @Test
  void an_apply_of_a_scale_conflicts_with_the_manager_of_the_replicas() {
    var type = ResourceTypes.DEPLOYMENTS;
    var key = create(type, "default", WORKLOAD);
    var scale = Yaml.object(
        "{apiVersion: autoscaling/v1, kind: Scale, metadata: {name: " + key.name() + "}, spec: {replicas: 4}}");
    Function<String, ObjectNode> apply =
        query -> admin.patch(type, key, new Patch("application/apply-patch+yaml", scale, "scale", query));

    assertEquals(Reason.CONFLICT, assertThrows(Refusal.class, () -> apply.apply("fieldManager=m")).reason());
    assertEquals(4, apply.apply("fieldManager=m&force=true").at("/spec/replicas").asInt());
    assertEquals(2, Metadata.generation(admin.get(type, key)));

    // A Scale omits 0, so the field is removed and has no manager.
    var stopped = patch(type, key, "scale", "{spec: {replicas: 0}}");
    assertEquals(0, stopped.at("/spec/replicas").asInt());
    assertEquals(4, apply.apply("fieldManager=other").at("/spec/replicas").asInt());
  }

  @Test
  void a_volume_records_when_its_phase_changed() {
    var type = ResourceTypes.PERSISTENT_VOLUMES;
    var key = create(type, "", "{accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /x}}");
    var time = "/status/lastPhaseTransitionTime";
    var past = "2020-01-01T00:00:00Z";
    var created = admin.get(type, key);
    assertEquals(created.at("/metadata/creationTimestamp"), created.at(time));

    patch(type, key, "status", "{status: {lastPhaseTransitionTime: '" + past + "'}}");
    assertEquals(past, patch(type, key, "status", "{status: {lastPhaseTransitionTime: null}}").at(time).asText());
    assertTrue(patch(type, key, "status", "{status: {phase: Failed}}").at(time).asText().compareTo(past) > 0);
  }
}
