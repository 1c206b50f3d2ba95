package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImmutableFieldsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {}                      | {nodeName: '', tolerations: []} | true
      {containers: [{}]}      | {containers: [{resources: {}}]} | true
      {overhead: {a: '1024'}} | {overhead: {a: 1Ki}}            | true
      {overhead: {a: '1000'}} | {overhead: {a: 1Ki}}            | false
      {}                      | {runtimeClassName: ''}          | false
      {}                      | {resources: {}}                 | false
      {}                      | {hostUsers: false}              | false
      {nodeSelector: {a: ''}} | {nodeSelector: {b: ''}}         | false
      """)
  void the_schema_decides_whether_an_empty_value_is_a_change(String left, String right, boolean same) {
    assertEquals(same, spec(left).sameAs(spec(right)));
    assertEquals(same, spec(right).sameAs(spec(left)));
  }

  /** A dash stands for an absent annotation or field. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a | - | a | - | ''
      a | - | a | a | ''
      a | - | - | a | ''
      - | - | - | a | ''
      a | - | b | - | metadata.annotations.volume.beta.kubernetes.io/storage-class
      a | - | b | a | metadata.annotations.volume.beta.kubernetes.io/storage-class
      a | - | - | - | metadata.annotations.volume.beta.kubernetes.io/storage-class
      - | - | a | - | metadata.annotations.volume.beta.kubernetes.io/storage-class
      a | a | - | a | metadata.annotations.volume.beta.kubernetes.io/storage-class
      a | - | a | b | spec
      """)
  void the_class_annotation_of_a_claim_can_only_move_to_the_spec(
      String oldAnnotation, String oldName, String annotation, String name, String field) {
    var errors = RuleErrors.namespaced("", "PersistentVolumeClaim")
        .updated(claim(oldAnnotation, oldName), claim(annotation, name));
    assertEquals(field, errors.replaceFirst("(?s):.*", ""), errors);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kubernetes.io/config.mirror | []: Forbidden: static pods do not support ephemeral containers
      example.com/other           | ''
      """)
  void a_mirror_pod_takes_no_ephemeral_containers(String annotation, String errors) {
    var writes = PodWrites.in(34);
    var old = writes.pod("nodeName: node");
    var pod = writes.pod("nodeName: node, ephemeralContainers: [{name: debug, image: i}]");
    old.withObject("/metadata/annotations").put(annotation, "a");
    pod.withObject("/metadata/annotations").put(annotation, "a");
    assertEquals(errors, writes.write("ephemeralcontainers", pod, old));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      beta.kubernetes.io/os | kubernetes.io/os      | a | ''
      beta.kubernetes.io/os | kubernetes.io/os      | b | nodeAffinity
      beta.kubernetes.io/os | kubernetes.io/arch    | a | nodeAffinity
      kubernetes.io/os      | beta.kubernetes.io/os | a | nodeAffinity
      """)
  void the_affinity_of_a_volume_can_only_replace_a_beta_label(String oldKey, String key, String value, String field) {
    var errors = RuleErrors.cluster("", "PersistentVolume").updated(volume(oldKey, "a"), volume(key, value));
    assertEquals(field, errors.replaceFirst("(?s):.*", ""), errors);
  }

  private static String volume(String key, String value) {
    return """
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          local: {path: /a}
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}
        """.formatted(key, value);
  }

  private static String claim(String annotation, String name) {
    return """
        metadata: {annotations: {%s}}
        spec: {%s resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}
        """.formatted(annotation.equals("-") ? "" : "volume.beta.kubernetes.io/storage-class: " + annotation,
            name.equals("-") ? "" : "storageClassName: " + name + ",");
  }

  private static FieldValue spec(String yaml) {
    return FieldValue.of(Yaml.object("{apiVersion: v1, kind: Pod, spec: " + yaml + "}"), new ArrayList<>()).at("spec");
  }
}
