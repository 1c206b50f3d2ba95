package dev.keelson.orchestrator.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResizingTest {
  private static final String INFEASIBLE = "{'type': 'PodResizePending', 'reason': 'Infeasible'}";

  @ParameterizedTest
  @CsvSource({"1, 1, 1, false, 1", "3, 1, 1, false, 3", "1, 3, 2, false, 3", "1, 1, 2, false, 2", "9, 1, 2, true, 2"})
  void a_pod_occupies_the_largest_feasible_request(int desired, int allocated, int actual, boolean refused, int cpu) {
    var spec = "'resources': {'requests': {'cpu': '" + desired + "'}}";
    var status = "'allocatedResources': {'cpu': '%d'}, 'resources': {'requests': {'cpu': '%d'}}"
        .formatted(allocated, actual);
    var conditions = ", 'conditions': [" + (refused ? INFEASIBLE : "") + "]}}";
    for (var text : List.of("{'spec': {" + spec + "}, 'status': {" + status + conditions,
        "{'spec': {'containers': [{'name': 'c', " + spec + "}]}, 'status': {'containerStatuses': [{'name': 'c', "
            + status + "}]" + conditions)) {
      var pod = Specs.json(text);
      assertEquals("cpu=" + cpu, PodAmounts.requests(Resizing.effectiveSpec(Pod.of(pod))).text());
      assertEquals(Specs.json(text), pod);
    }
  }
}
