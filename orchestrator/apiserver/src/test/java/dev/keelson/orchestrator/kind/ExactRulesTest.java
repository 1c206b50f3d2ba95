package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.subresource.PodBinding;
import dev.keelson.orchestrator.subresource.Scaling;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.types.core.v1.Binding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Details of built-in kinds that the recorded answers of ApiDifferentialIT do not reach. */
final class ExactRulesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      emptyDir: {sizeLimit: '-1'}                                    | emptyDir.sizeLimit
      gcePersistentDisk: {pdName: a, partition: 256}                 | persistentDisk.partition
      iscsi: {targetPortal: a, iqn: iqn.a, lun: 256}                 | iscsi.lun
      iscsi: {targetPortal: a, iqn: iqn.a, chapAuthSession: true}    | iscsi.secretRef
      flocker: {datasetName: a, datasetUUID: b}                      | flocker
      gitRepo: {repository: a, directory: ../b}                      | gitRepo.directory
      flexVolume: {driver: a, options: {kubernetes.io/a: b}}         | flexVolume.options[kubernetes.io/a]
      awsElasticBlockStore: {volumeID: a, partition: 256}            | awsElasticBlockStore.partition
      fc: {targetWWNs: [a], lun: 256}                                | fc.lun
      flocker: {datasetName: a/b}                                    | flocker.datasetName
      iscsi: {targetPortal: a, iqn: iqn.a, initiatorName: b}         | iscsi.initiatorname
      storageos: {volumeName: a, secretRef: {}}                      | storageos.secretRef.name
      """)
  void a_volume_source_is_checked(String source, String field) {
    var pod = "spec: {containers: [{name: a, image: a}], volumes: [{name: a, " + source + "}]}";
    assertEquals("spec.volumes[0]." + field, fields(RuleErrors.namespaced("", "Pod").created(pod)));
    assertEquals("", RuleErrors.namespaced("", "Pod").in(Release.V1_32).created(pod));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {} | {conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: FailureTarget, status: 'True'}]} \
      | status.conditions
      {startTime: a} | {startTime: b} | status.startTime
      {startTime: a, conditions: [{type: Suspended, status: 'True'}]} | {startTime: b} | status.startTime
      {startTime: a, conditions: [{type: Suspended, status: 'True'}]} \
      | {startTime: b, conditions: [{type: Suspended, status: 'False'}]} | ''
      """)
  void the_status_of_a_job_is_consistent(String old, String status, String field) {
    var job = "{spec: {}, status: %s}";
    assertEquals(field,
        fields(RuleErrors.namespaced("batch", "Job").status(job.formatted(old), job.formatted(status))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      local: {path: /a/../b}                                         | local.path
      storageos: {volumeName: a, secretRef: {name: a}}               | storageos.secretRef.namespace
      azureFile: {secretName: a, shareName: a, secretNamespace: ""}  | azureFile.secretNamespace
      glusterfs: {endpoints: a, path: a, endpointsNamespace: ""}     | glusterfs.endpointsNamespace
      iscsi: {targetPortal: a, iqn: iqn.a, secretRef: {}}            | iscsi.secretRef.name
      """)
  void the_source_of_a_persistent_volume_is_checked(String source, String field) {
    var errors = RuleErrors.cluster("", "PersistentVolume").created("spec: {" + source + "}");
    assertTrue(errors.contains("spec." + field + ": "), errors);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      storage.k8s.io | CSIStorageCapacity | {storageClassName: a, capacity: "-1"} | capacity: Invalid value
      storage.k8s.io | VolumeAttachment | spec: {source: {persistentVolumeName: ""}} | persistentVolumeName: Required
      storage.k8s.io | VolumeAttachment | spec: {source: {inlineVolumeSpec: {}}} | must specify a volume type
      batch | Job | spec: {completionMode: Indexed, maxFailedIndexes: 100001} | maxFailedIndexes: Invalid value
      """)
  void an_invalid_field_is_reported(String group, String kind, String object, String error) {
    var errors = RuleErrors.namespaced(group, kind).created(object);
    assertTrue(errors.contains(error), errors);
  }

  @ParameterizedTest
  @CsvSource({"StorageClass", "VolumeAttributesClass"})
  void parameters_may_be_reordered_but_not_extended(String kind) {
    var rules = RuleErrors.cluster("storage.k8s.io", kind);
    var old = "parameters: {a: b, c: d}";
    assertEquals("", rules.updated(old, "parameters: {c: d, a: b}"));
    var errors = rules.updated(old, "parameters: {a: b, c: d, e: ''}");
    assertTrue(errors.contains("updates to parameters are forbidden"), errors);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {metadata: {name: a, labels: {a/b/c: d}}}   | metadata.labels
      {metadata: {name: a, generateName: A_b}}    | metadata.generateName
      {metadata: {name: a}, spec: {replicas: -1}} | spec.replicas
      """)
  void a_scale_is_checked(String scale, String field) {
    var object = Yaml.object(scale);
    var errors = assertThrows(Refusal.class, () -> Scaling.check(Scale.of(object), false, Release.LATEST)).text();
    assertTrue(errors.contains(field), errors);
  }

  @Test
  void all_errors_of_a_binding_are_reported() {
    var binding = Yaml.object("{metadata: {name: a}, target: {kind: Pod}}");
    var errors = assertThrows(Refusal.class, () -> PodBinding.check(Binding.of(binding))).text();
    assertTrue(errors.contains("target.kind") && errors.contains("target.name"), errors);
  }

  @Test
  void an_entry_with_an_empty_value_changes_an_immutable_map() {
    var capacity = "{storageClassName: a, nodeTopology: {matchLabels: {a: b%s}}}";
    assertEquals("nodeTopology", fields(RuleErrors.namespaced("storage.k8s.io", "CSIStorageCapacity")
        .updated(capacity.formatted(""), capacity.formatted(", c: ''"))));
  }

  @Test
  void a_service_of_another_type_loses_its_load_balancer() {
    var text = "{spec: {type: %s}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}";
    var service = Yaml.object(text.formatted("NodePort"));
    BuiltInKind.of("", "Service").strategy()
        .prepareUpdate(service, Yaml.object(text.formatted("LoadBalancer")), Release.LATEST);
    assertEquals(Yaml.node("{loadBalancer: {}}"), service.path("status"));
  }

  private static String fields(String errors) {
    return errors.replaceAll(": .*", "");
  }
}
