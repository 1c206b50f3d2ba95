package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A definition of two versions that differ: what is written is held to the one that the client speaks. */
final class VersionsLiveTest {
  private static final ResourceType DEFINITIONS = new ResourceType(
      "apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");
  private static final ResourceType V1 = new ResourceType("example.com", "v1", "things", "Thing");
  private static final ResourceType V1BETA1 = new ResourceType("example.com", "v1beta1", "things", "Thing");
  private static final ResourceType WEBHOOKS = new ResourceType(
      "admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration");

  private static LiveApi api;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    api.admin().create(DEFINITIONS, "", Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
              text: {type: string, maxLength: 3}, size: {type: integer}, open: {type: object,
              x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: string}}}}}}}}
          - name: v1beta1
            served: true
            storage: false
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
              text: {type: string}, size: {type: integer, maximum: 5, default: 4}}}}}}
        """));
    var patience = new Patience();
    while (!isServed(api.admin())) {
      assertTrue(patience.lasts(), "never served");
    }
  }

  private static boolean isServed(ApiClient client) {
    try {
      client.read("/apis/example.com/v1beta1/things");
      return true;
    } catch (Refusal refused) {
      return false;
    }
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static ObjectNode thing(String name, String spec) {
    return Yaml.object("{metadata: {name: " + name + ", namespace: default}, spec: " + spec + "}");
  }

  @Test
  void the_version_of_the_request_says_what_is_right_and_what_is_filled_in() {
    var admin = api.admin();
    var made = admin.create(V1BETA1, "default", thing("a", "{text: long enough}"));
    assertEquals(Yaml.node("{text: long enough, size: 4}"), made.path("spec"));
    assertEquals("example.com/v1beta1", made.path("apiVersion").asText());
    assertEquals(Reason.INVALID, assertThrows(Refusal.class,
        () -> admin.create(V1BETA1, "default", thing("b", "{size: 10}"))).reason());
    assertEquals(Yaml.node("{size: 10}"), admin.create(V1, "default", thing("b", "{size: 10}")).path("spec"));
    var old = admin.get(V1, new ObjectKey("default", "a"));
    assertEquals(Yaml.node("{text: long enough, size: 4}"), old.path("spec"));
    var changed = admin.patch(V1BETA1, new ObjectKey("default", "a"), Patch.merge(Yaml.object("{spec: {size: 5}}")));
    assertEquals(2, changed.path("metadata").path("generation").asInt());
    assertEquals("example.com/v1beta1", changed.path("apiVersion").asText());
  }

  @Test
  void a_patch_that_leaves_nonsense_is_at_fault_itself() {
    var admin = api.admin();
    admin.create(ResourceTypes.CONFIG_MAPS, "default", Yaml.object("{metadata: {name: m}}"));
    for (var patch : List.of(Patch.merge(Yaml.object("{data: 5}")), Patch.strategic(Yaml.object("{data: 5}")))) {
      assertEquals(Reason.INVALID, assertThrows(Refusal.class,
          () -> admin.patch(ResourceTypes.CONFIG_MAPS, new ObjectKey("default", "m"), patch)).reason());
    }
  }

  @Test
  void no_patch_makes_another_object_of_the_one_that_is_there() {
    var admin = api.admin();
    admin.create(V1, "default", thing("same", "{}"));
    var refused = assertThrows(Refusal.class, () -> admin.patch(
        V1, new ObjectKey("default", "same"), Patch.merge(Yaml.object("{metadata: {uid: other}}"))));
    assertEquals("Thing.example.com \"same\" is invalid: metadata.uid: Invalid value: \"other\": field is immutable",
        refused.text());
  }

  @Test
  void fields_of_features_that_are_off_go_unless_they_were_there() {
    var made = api.admin().create(ResourceTypes.REPLICA_SETS, "default", Yaml.object("{metadata: {name: dull}, spec: {"
        + "replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {hostUsers: no,"
        + " containers: [{name: c, image: i, lifecycle: {stopSignal: SIGHUP,"
        + " preStop: {exec: {command: [a]}}}}], schedulingGroup: {podGroupName: g}}}}}")).at("/spec/template/spec");
    assertTrue(made.has("hostUsers"));
    assertFalse(made.has("schedulingGroup"));
    assertEquals(Yaml.node("{preStop: {exec: {command: [a]}}}"), made.at("/containers/0/lifecycle"));
  }

  @Test
  void an_event_of_the_newer_group_is_held_to_its_own_rules() {
    var events = new ResourceType("events.k8s.io", "v1", "events", "Event");
    var event = "{metadata: {name: n, namespace: default}, regarding: {namespace: default}, type: Normal, reason: R,"
        + " reportingController: example.com/c, reportingInstance: i";
    assertTrue(String.valueOf(assertThrows(Refusal.class, () -> api.admin().create(events, "default",
        Yaml.object(event + "}"))).getMessage()).contains("eventTime: Required value"));
    api.admin().create(events, "default",
        Yaml.object(event + ", action: A, eventTime: '2026-01-01T00:00:00.000000Z'}"));
  }

  @Test
  void who_waits_for_a_policy_reads_its_status() {
    var policies = new ResourceType(
        "admissionregistration.k8s.io", "v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy");
    api.admin().create(policies, "", Yaml.object("{metadata: {name: p}, spec: {matchConstraints: {resourceRules:"
        + " [{apiGroups: [none.example.com], apiVersions: [v1], operations: [CREATE], resources: [none]}]},"
        + " validations: [{expression: 'true'}]}}"));
    var patience = new Patience();
    while (api.admin().get(policies, new ObjectKey("", "p")).at("/status/observedGeneration").asInt() != 1) {
      assertTrue(patience.lasts(), "never observed");
    }
  }

  @Test
  void fields_are_managed_by_the_programs_that_people_know() {
    var map = api.account("deployment-controller");
    assertEquals("kube-controller-manager", manager(map.create(ResourceTypes.EVENTS, "default", Yaml.object(
        "{metadata: {name: e1, namespace: default}, involvedObject: {namespace: default}}"))));
    assertEquals("kube-scheduler", manager(api.user("system:kube-scheduler").create(ResourceTypes.EVENTS, "default",
        Yaml.object("{metadata: {name: e2, namespace: default}, involvedObject: {namespace: default}}"))));
  }

  private static String manager(ObjectNode object) {
    return object.at("/metadata/managedFields/0/manager").asText();
  }

  @Test
  void unknown_fields_stay_that_were_applied() {
    var desired = Yaml.object("{apiVersion: example.com/v1, kind: Thing, metadata: {name: open},"
        + " spec: {open: {known: a, other: {b: [1]}}}}");
    var applied = api.admin()
        .patch(V1, new ObjectKey("default", "open"), new Patch("application/apply-patch+yaml", desired, "",
        "fieldManager=me&force=true"));
    assertEquals(desired.path("spec"), applied.path("spec"));
  }

  @Test
  void a_webhook_for_one_version_hears_of_the_other_in_its_own() throws IOException, GeneralSecurityException {
    try (var server = new WebhookServer(api)) {
      api.admin().create(WEBHOOKS, "", Yaml.object("{metadata: {name: things}, webhooks: [{name: things.example.com,"
          + " admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, clientConfig: "
          + server.client("/yes")
          + ", rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things]}]}]}"));
      var patience = new Patience();
      for (int i = 0; server.requests().isEmpty(); i++) {
        api.admin().create(V1BETA1, "default", thing("seen" + i, "{}"));
        assertTrue(patience.lasts(), "never in force");
      }
      var request = server.requests().getFirst();
      assertEquals("v1", request.path("kind").path("version").asText());
      assertEquals("v1beta1", request.path("requestKind").path("version").asText());
      assertEquals("example.com/v1", request.path("object").path("apiVersion").asText());
      api.admin().delete(WEBHOOKS, new ObjectKey("", "things"), Deletion.defaults());
    }
  }
}
