package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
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
      {startTime: a, conditions: [{type: Suspended, status: 'True'}]} | {startTime: b} | ''
      """)
  void the_status_of_a_job_is_consistent(String old, String status, String field) {
    var job = "{spec: {}, status: %s}";
    assertEquals(field,
        fields(RuleErrors.namespaced("batch", "Job").status(job.formatted(old), job.formatted(status))));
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
