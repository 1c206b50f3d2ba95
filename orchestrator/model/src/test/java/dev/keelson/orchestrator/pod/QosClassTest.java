package dev.keelson.orchestrator.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QosClassTest {
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      {}                                        | {}                                        | BEST_EFFORT
      {'limits': {'cpu': '0'}}                  | {}                                        | BEST_EFFORT
      {'requests': {'nvidia.com/gpu': '1'}}     | {}                                        | BEST_EFFORT
      {'requests': {'cpu': '1'}}                | {}                                        | BURSTABLE
      {'limits': {'cpu': '1'}}                  | {'limits': {'cpu': '1'}}                  | BURSTABLE
      {'limits': {'cpu': '1', 'memory': '1Gi'}} | {}                                        | BURSTABLE
      {'limits': {'cpu': '1', 'memory': '1Gi'}} | {'limits': {'cpu': '2', 'memory': '2Gi'}} | GUARANTEED
      {'requests': {'cpu': '1m'}, 'limits': {'cpu': '1', 'memory': '1Gi'}} | {} | BURSTABLE
      """)
  void the_class_follows_from_all_containers(String one, String other, QosClass expected) {
    assertEquals(expected, QosClass.of(Specs.withResources(one, other)));
  }

  @Test
  void quantities_are_compared_by_value() {
    assertEquals(QosClass.GUARANTEED, QosClass.of(Specs.withResources(
        "{'requests': {'cpu': '1', 'memory': '1073741824'}, 'limits': {'cpu': '1', 'memory': '1Gi'}}")));
  }

  @Test
  void init_containers_count_and_ephemeral_containers_do_not() {
    var containers = "'containers': [{'resources': {'limits': {'cpu': '1', 'memory': '1Gi'}}}]";
    assertEquals(QosClass.BURSTABLE, QosClass.of(Specs.spec("{'initContainers': [{}], " + containers + "}")));
    assertEquals(QosClass.GUARANTEED, QosClass.of(Specs.spec("{'ephemeralContainers': [{}], " + containers + "}")));
  }
}
