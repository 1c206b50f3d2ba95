package dev.keelson.orchestrator.discovery;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MergingTest {
  private static AggregatedVersion silent(String version, int groupPriority, int versionPriority) {
    return new AggregatedVersion(
        GroupVersion.of(version), new Priority(groupPriority, versionPriority), MissingNode.getInstance());
  }

  @Test
  void priorities_decide_the_order_and_what_is_preferred() {
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.USUAL);
    var others = List.of(silent("a.io/v1", 100, 5), silent("a.io/v2", 100, 5), silent("a.io/v1alpha1", 100, 20),
        silent("b.io/v1", 2_000, 1), silent("c.io/v1", 20_000, 1));
    var pages = DiscoveryDocuments.of(registry, others, "localhost:6443").legacy();
    var order = Stream.of(List.of("c.io"), registry.groups(), List.of("b.io", "a.io")).flatMap(List::stream).toList();
    assertEquals(order, requireNonNull(pages.get("/apis")).path("groups").findValuesAsText("name"));
    var group = requireNonNull(pages.get("/apis/a.io"));
    assertEquals(List.of("v1alpha1", "v2", "v1"), group.path("versions").findValuesAsText("version"));
    assertEquals("v1alpha1", group.at("/preferredVersion/version").asText());

    var aggregated = new Ranking(registry, others).sorted(Merging.add(LegacyDocuments.object(), others));
    assertEquals(List.of("c.io", "b.io", "a.io"), aggregated.findValuesAsText("name"));
    assertEquals(List.of("v1alpha1", "v2", "v1"), aggregated.at("/items/2").findValuesAsText("version"));
  }

  @Test
  void a_server_that_does_not_answer_is_named_all_the_same() {
    var groups = LegacyDocuments.object();
    var legacy = new HashMap<String, ObjectNode>();
    legacy.put("/apis", groups);
    var silent = silent("extra.example.com/v1", 100, 100);
    Merging.add(legacy, List.of(silent));
    assertEquals("extra.example.com/v1", groups.at("/groups/0/versions/0/groupVersion").asText());
    assertEquals(Set.of("/apis", "/apis/extra.example.com"), legacy.keySet(), "what it serves nobody knows");
  }
}
