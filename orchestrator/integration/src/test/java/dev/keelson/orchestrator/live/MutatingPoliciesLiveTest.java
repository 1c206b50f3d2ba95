package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutating policies in a real API server. */
final class MutatingPoliciesLiveTest {
  private static final String GROUP = "admissionregistration.k8s.io";
  private static final ResourceType POLICIES =
      new ResourceType(GROUP, "v1", "mutatingadmissionpolicies", "MutatingAdmissionPolicy");
  private static final ResourceType BINDINGS =
      new ResourceType(GROUP, "v1", "mutatingadmissionpolicybindings", "MutatingAdmissionPolicyBinding");
  private static final String POLICY = """
      metadata: {name: sidecar}
      spec:
        reinvocationPolicy: Never
        matchConstraints:
          resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        mutations:
        - patchType: ApplyConfiguration
          applyConfiguration:
            expression: "Object{spec: Object.spec{initContainers: [Object.spec.initContainers{name: 's', image: 'i'}]}}"
      """;

  @TempDir
  private Path directory;

  @Test
  void an_injected_container_gets_defaults_and_its_token() {
    try (var api = LiveApi.start(directory)) {
      var admin = api.admin();
      var invalid = Yaml.object(POLICY.replace("CREATE", "DELETE").replace("Never", "''")
          .replace("patchType: ApplyConfiguration", "patchType: JSONPatch"));
      assertEquals(List.of("spec.matchConstraints.resourceRules[0].operations[0]",
          "spec.mutations[0].applyConfiguration", "spec.mutations[0].jsonPatch", "spec.reinvocationPolicy"),
          assertThrows(Refusal.class, () -> admin.create(POLICIES, "", invalid)).details().orElseThrow().causes()
              .stream().map(Cause::field).sorted().toList());
      assertEquals("Fail", admin.create(POLICIES, "", Yaml.object(POLICY)).path("spec").path("failurePolicy").asText());
      admin.create(BINDINGS, "", Yaml.object("{metadata: {name: b}, spec: {policyName: sidecar}}"));

      var patience = new Patience();
      JsonNode injected;
      do {
        injected = admin.create(ResourceTypes.PODS, "default",
            Yaml.object("{metadata: {generateName: p-}, spec: {containers: [{name: c, image: i}]}}"))
            .at("/spec/initContainers/0");
      } while (injected.isMissingNode() && patience.lasts());
      assertEquals("Always", injected.path("imagePullPolicy").asText());
      assertEquals("/var/run/secrets/kubernetes.io/serviceaccount", injected.findPath("mountPath").asText());
    }
  }
}
