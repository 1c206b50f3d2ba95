package dev.keelson.orchestrator.discovery;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIGroupDiscovery;
import dev.keelson.orchestrator.view.ListView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DiscoveryMergeTest {
  private static AggregatedVersion silent(String version, int groupPriority, int versionPriority) {
    return new AggregatedVersion(
        GroupVersion.of(version), new Priority(groupPriority, versionPriority), MissingNode.getInstance());
  }

  @Test
  void priorities_decide_the_order_and_what_is_preferred() {
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
    var others = List.of(silent("a.io/v1", 100, 5), silent("a.io/v2", 100, 5), silent("a.io/v1alpha1", 100, 20),
        silent("b.io/v1", 2_000, 1), silent("c.io/v1", 20_000, 1));
    var pages = DiscoveryDocuments.of(registry, others, "localhost:6443").legacy();
    var order = Stream.of(List.of("c.io"), registry.groups(), List.of("b.io", "a.io")).flatMap(List::stream).toList();
    assertEquals(order, requireNonNull(pages.get("/apis")).path("groups").findValuesAsText("name"));
    var group = requireNonNull(pages.get("/apis/a.io"));
    assertEquals(List.of("v1alpha1", "v2", "v1"), group.path("versions").findValuesAsText("version"));
    assertEquals("v1alpha1", group.at("/preferredVersion/version").asText());

    var groups = new ArrayList<APIGroupDiscovery>();
    DiscoveryMerge.add(groups, others);
    new Ranking(registry, others).sort(groups);
    var aggregated = ListView.write(groups, APIGroupDiscovery.VALUES);
    assertEquals(List.of("c.io", "b.io", "a.io"), aggregated.findValuesAsText("name"));
    assertEquals(List.of("v1alpha1", "v2", "v1"), aggregated.at("/2").findValuesAsText("version"));
  }

  @Test
  void a_server_that_does_not_answer_is_named_all_the_same() {
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
    var own = DiscoveryDocuments.of(registry, List.of(), "localhost:6443").legacy();
    var silent = silent("extra.example.com/v1", 20_000, 100);
    var legacy = DiscoveryDocuments.of(registry, List.of(silent), "localhost:6443").legacy();
    var groups = requireNonNull(legacy.get("/apis"));
    assertEquals("extra.example.com/v1", groups.at("/groups/0/versions/0/groupVersion").asText());
    legacy.keySet().removeAll(own.keySet());
    assertEquals(Set.of("/apis/extra.example.com"), legacy.keySet(), "what it serves nobody knows");
  }

  @Test
  void a_subresource_without_verbs_has_null() {
    var resources = Yaml.object("{resources: [{name: things}, {name: things/status}]}");
    var groups = new ArrayList<APIGroupDiscovery>();
    DiscoveryMerge.add(groups,
        List.of(new AggregatedVersion(GroupVersion.of("a.io/v1"), new Priority(1, 1), resources)));
    assertEquals("null", groups.getFirst().json().at("/versions/0/resources/0/subresources/0/verbs").toString());
  }
}
