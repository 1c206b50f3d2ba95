package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are small, but whose processing would take much memory. */
final class CostlyRequestsLiveTest {
  private static final ResourceType THINGS = new ResourceType("example.com", "v1", "things", "Thing");
  private static final ResourceType DEFINITIONS =
      new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");

  private static LiveApi api;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    api.admin().create(DEFINITIONS, "",
        Yaml.object("""
            metadata: {name: things.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: things, kind: Thing}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
                  filled: {type: array, items: {type: object, properties: {text: {type: string, default: %s}}}},
                  texts: {type: array, items: {type: string}},
                  matched: {type: string, pattern: a}}}}}}
            """.formatted("x".repeat(10_000))));
    var patience = new Patience();
    while (!api.admin().read("/apis").toString().contains("example.com")) {
      assertTrue(patience.lasts(), "never served");
    }
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static Refusal refusal(ResourceType type, String list, int emptyItems) {
    var object = Yaml.object("{metadata: {name: a}}");
    var items = object.putObject("spec").putArray(list);
    IntStream.range(0, emptyItems).forEach(_ -> items.addObject());
    return assertThrows(Refusal.class, () -> api.admin().create(type, "default", object));
  }

  @Test
  void only_the_first_errors_are_reported() {
    for (var refusal : List.of(refusal(ResourceTypes.PODS, "volumes", 5000), refusal(THINGS, "texts", 5000))) {
      assertEquals(Reason.INVALID, refusal.reason());
      assertTrue(refusal.text().contains("[0]") && !refusal.text().contains("[4999]"));
    }
  }

  @Test
  void an_object_with_too_many_items_is_not_decoded() {
    assertTrue(refusal(ResourceTypes.PODS, "containers", 100_001).text().contains("more than 100000 items"));
  }

  @Test
  void defaults_cannot_add_more_than_a_request_may_have() {
    assertEquals(413, refusal(THINGS, "filled", 100_000).code());
  }

  @Test
  void a_pattern_with_huge_nested_repetitions_is_not_compiled() {
    var definition = api.admin().get(DEFINITIONS, ObjectKey.of("things.example.com"));
    ((ObjectNode) definition.findPath("matched")).put("pattern", "((a{1000}){1000}){1000}");

    assertTrue(assertThrows(Refusal.class, () -> api.admin().update(DEFINITIONS, definition)).text()
        .contains("expression too large"));
  }
}
