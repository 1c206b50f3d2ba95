package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What kube-apiserver 1.32 keeps of fields whose features are off. */
final class DisabledFieldsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      `` | Pod | {containers: [{name: c, resizePolicy: [{resourceName: cpu}]}]} | {containers: [{name: c}]}
      `` | Pod | {volumes: [{name: v, image: {}}, {name: w}], containers: [{volumeMounts: [{name: v}]}]} \
      | {volumes: [{name: w}], containers: [{}]}
      `` | Pod | {volumes: [{projected: {sources: [{clusterTrustBundle: {}}, {podCertificate: {}}, {secret: {}}]}}]} \
      | {volumes: [{projected: {sources: [{}, {}, {secret: {}}]}}]}
      `` | Pod | {containers: [{name: c, env: [{valueFrom: {fileKeyRef: {}}}]}]} \
      | {containers: [{name: c, env: [{valueFrom: {}}]}]}
      apps | ReplicaSet | {template: {spec: {hostUsers: no, containers: [{restartPolicyRules: [{action: Restart}]}]}}} \
      | {template: {spec: {containers: [{}]}}}
      apps | StatefulSet | {updateStrategy: {rollingUpdate: {maxUnavailable: 2}}, template: {spec: {hostUsers: true}}} \
      | {updateStrategy: {rollingUpdate: {}}, template: {spec: {}}}
      autoscaling | HorizontalPodAutoscaler | {behavior: {scaleUp: {tolerance: 50m}}} | {behavior: {scaleUp: {}}}
      """)
  void they_go_unless_the_object_had_them(String group, String kind, String spec, String kept) {
    var strategy = BuiltInKind.of(group, kind).strategy();
    var object = Yaml.object("{spec: " + spec + "}");
    strategy.dropDisabledFields(object, object.deepCopy(), Release.V1_32);
    assertEquals(Yaml.node(spec), object.path("spec"));
    strategy.dropDisabledFields(object, MissingNode.getInstance(), Release.V1_32);
    assertEquals(Yaml.node(kept), object.path("spec"));
  }

  @ParameterizedTest
  @CsvSource({"V1_32, true", "V1_35, false", "V1_36, true"})
  void a_node_declares_features_since_1_36(Release release, boolean kept) {
    var node = Yaml.object("{status: {declaredFeatures: [A]}}");
    DisabledFields.dropFromNodeStatus(Node.of(node), Node.ABSENT, release);
    assertEquals(kept, node.path("status").has("declaredFeatures"));
  }

  @Test
  void a_projection_that_is_left_empty_is_valid() {
    assertEquals("", RuleErrors.namespaced("", "Pod")
        .created("{spec: {containers: [{name: c, image: i}], volumes: [{name: v, projected: {sources: [{}]}}]}}"));
  }
}
