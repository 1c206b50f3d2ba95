package dev.keelson.agent.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.agent.cgroup.Pods;
import dev.keelson.agent.node.Pressure;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AdmissionChecksTest {
  private static final Node NODE = Node.of(Pods.json("""
      {'metadata': {'name': 'n1', 'labels': {'disk': 'ssd', 'cores': '4'}},
       'status': {'allocatable': {'example.com/x': '0', 'cpu': '2', 'memory': '1Gi', 'pods': '3'}}}"""));

  private static final Pod RUNNING = Pods.of("r", "{'requests': {'cpu': '1500m', 'memory': '512Mi'}}");

  private static Optional<Refusal> refusal(Pod pod, Pressure... pressures) {
    return AdmissionChecks.refusal(NODE, List.of(RUNNING), pod, Set.of(pressures));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      {'cpu': '600m'}        | OutOfcpu            | cpu, requested: 600, used: 1500, capacity: 2000
      {'memory': '1Gi'} | OutOfmemory | memory, requested: 1073741824, used: 536870912, capacity: 1073741824
      {'example.com/x': '1'} | OutOfexample.com/x  | example.com/x, requested: 1, used: 0, capacity: 0
      """)
  void a_pod_must_fit_beside_the_others(String requests, String reason, String message) {
    assertEquals(Optional.of(
        new Refusal(reason, "Node didn't have enough resource: " + message)),
        refusal(Pods.of("p", "{'requests': " + requests + "}")));
  }

  @Test
  void one_that_fits_is_taken() {
    assertEquals(Optional.empty(), refusal(Pods.of("p", "{'requests': {'cpu': '500m', 'memory': '512Mi'}}")));
  }

  @Test
  void a_request_of_zero_is_not_replaced_by_the_limit() {
    assertEquals(Optional.empty(), refusal(Pods.of("p", "{'requests': {'cpu': '0'}, 'limits': {'cpu': '4'}}")));
  }

  @Test
  void an_extended_resource_that_the_node_does_not_list_is_not_its_concern() {
    assertEquals(Optional.empty(), refusal(Pods.of("p", "{'requests': {'example.com/licence': '1'}}")));
  }

  @Test
  void a_pod_for_another_operating_system_is_rejected() {
    var pod = Pods.of("p", "{}");
    pod.tree().withObject("/spec/os").put("name", "linux");
    assertEquals(Optional.empty(), PodOsCheck.refusal(pod));
    pod.tree().withObject("/spec/os").put("name", "windows");
    assertEquals(Optional.of("PodOSNotSupported"), PodOsCheck.refusal(pod).map(Refusal::reason));
    pod.tree().withObject("/metadata/labels").put("kubernetes.io/os", "windows");
    assertEquals(Optional.of("PodOSSelectorNodeLabelDoesNotMatch"), PodOsCheck.refusal(pod).map(Refusal::reason));
  }

  @Test
  void there_are_only_so_many_pods() {
    var refused = AdmissionChecks.refusal(NODE, List.of(RUNNING, RUNNING, RUNNING), Pods.of("p", "{}"), Set.of());
    assertEquals(Optional.of("OutOfpods"), refused.map(Refusal::reason));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      'nodeSelector': {'disk': 'ssd'}                                                         | true
      'nodeSelector': {'disk': 'hdd'}                                                         | false
      'affinity': {'nodeAffinity': {}}                                                        | true
      {'matchExpressions': [{'key': 'disk', 'operator': 'In', 'values': ['ssd']}]}            | true
      {'matchExpressions': [{'key': 'disk', 'operator': 'DoesNotExist'}]}                     | false
      {'matchExpressions': [{'key': 'cores', 'operator': 'Gt', 'values': ['3']}]}             | true
      {'matchExpressions': [{'key': 'cores', 'operator': 'Lt', 'values': ['3']}]}             | false
      {'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['n1']}]}         | true
      {'matchFields': [{'key': 'metadata.name', 'operator': 'In', 'values': ['n2']}]}         | false
      {}                                                                                      | false
      """)
  void the_node_must_be_one_that_the_pod_wants(String desired, boolean taken) {
    var spec = desired.startsWith("{")
        ? "'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution':"
            + " {'nodeSelectorTerms': [" + desired + "]}}}"
        : desired;
    var refused = refusal(Pods.pod("{'metadata': {'uid': 'p'}, 'spec': {'containers': []," + spec + "}}"));
    assertEquals(taken ? Optional.empty() : Optional.of("NodeAffinity"), refused.map(Refusal::reason));
  }

  @Test
  void a_port_of_the_node_is_had_once() {
    var first = withPort("'hostPort': 80");
    assertEquals(Optional.of("NodePorts"), AdmissionChecks.refusal(
        NODE, List.of(first), withPort("'hostPort': 80, 'hostIP': '10.0.0.1'"), Set.of()).map(Refusal::reason));
    assertEquals(Optional.empty(),
        AdmissionChecks.refusal(NODE, List.of(first), withPort("'hostPort': 80, 'protocol': 'UDP'"), Set.of()));
  }

  private static Pod withPort(String port) {
    return Pods.pod("{'metadata': {'uid': 'p'}, 'spec': {'containers': [{'name': 'c', 'ports': [{" + port + "}]}]}}");
  }

  @Test
  void under_pressure_only_some_pods_come() {
    var modest = Pods.of("p", "{'requests': {'cpu': '100m'}}");
    var idle = Pods.of("p", "{}");
    assertEquals(Optional.of(new Refusal("Evicted", "The node had condition: [MemoryPressure]. ")),
        refusal(idle, Pressure.MEMORY));
    assertEquals(Optional.empty(), refusal(modest, Pressure.MEMORY));
    assertEquals(Optional.of("Evicted"), refusal(modest, Pressure.DISK).map(Refusal::reason));
    idle.tree().withObject("/spec").put("priority", 2_000_001_000);
    assertEquals(Optional.empty(), refusal(idle, Pressure.DISK, Pressure.MEMORY));
  }
}
