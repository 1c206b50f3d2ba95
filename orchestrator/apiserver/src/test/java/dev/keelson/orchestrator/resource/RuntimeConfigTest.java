package dev.keelson.orchestrator.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Schema;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuntimeConfigTest {
  private static final Schema SCHEMA = Schema.load();

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      ``                                      | true  | true  | true
      api/beta=false                          | true  | true  | false
      api/beta=false batch/v1beta1            | true  | true  | true
      api/all=false api/v1=true               | true  | false | false
      api/all=false batch/v1/cronjobs=true v1 | true  | true  | false
      batch/v1/cronjobs=false                 | true  | false | true
      """)
  void the_most_exact_choice_counts(String choices, boolean pods, boolean jobs, boolean older) {
    var texts = List.of(choices.split(" ", -1)).stream().filter(text -> !text.isEmpty()).toList();
    var registry = Registry.builtIn(SCHEMA, RuntimeConfig.of(texts));
    assertEquals(pods, registry.find(GroupVersion.of("v1"), "pods").isPresent());
    assertEquals(jobs, registry.find(GroupVersion.of("batch/v1"), "cronjobs").isPresent());
    assertEquals(older, registry.find(GroupVersion.of("batch/v1beta1"), "cronjobs").isPresent());
  }

  @ParameterizedTest
  @CsvSource({"'', false", "api/beta=true, true", "networking.k8s.io/v1beta1=true, true",
    "networking.k8s.io/v1beta1/ipaddresses=true, true", "api/ga=true, false"})
  void some_are_served_only_when_they_are_asked_for(String choice, boolean served) {
    var config = RuntimeConfig.of(choice.isEmpty() ? List.of() : List.of(choice));
    for (var release : Release.values()) {
      var registry = Registry.builtIn(SCHEMA, config.emulating(release));
      assertEquals(served, registry.find(GroupVersion.of("networking.k8s.io/v1beta1"), "ipaddresses").isPresent());
      assertEquals(release != Release.V1_32,
          registry.find(GroupVersion.of("networking.k8s.io/v1"), "ipaddresses").isPresent());
    }
  }

  @Test
  void what_is_no_choice_is_refused_with_an_example() {
    assertEquals("--runtime-config=apps/v1=maybe is invalid: use api/all=false, GROUP/VERSION=true or"
        + " GROUP/VERSION/RESOURCE=false",
        assertThrows(IllegalArgumentException.class, () -> RuntimeConfig.of(List.of("apps/v1=maybe"))).getMessage());
  }
}
