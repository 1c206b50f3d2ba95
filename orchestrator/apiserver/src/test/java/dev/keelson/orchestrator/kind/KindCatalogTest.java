package dev.keelson.orchestrator.kind;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever adds a row to resources.tsv hears here what {@link KindCatalog} still lacks. */
final class KindCatalogTest {
  private final Registry registry =
      Registry.builtIn(Schema.load(), RuntimeConfig.of(List.of("networking.k8s.io/v1beta1=true")));

  /** A group that has only older versions of kinds has none of its own. */
  @Test
  void every_resource_is_described_and_every_description_is_served() {
    assertEquals(
        names(registry.all().filter(resource -> !resource.group().equals("extensions"))
            .map(resource -> resource.group() + "/" + resource.kind())),
        names(KindCatalog.all().stream().map(kind -> kind.group() + "/" + kind.kind())));
  }

  @Test
  void every_version_has_its_way_to_the_stored_one() {
    assertEquals(
        names(registry.all().filter(resource -> !registry.stored(resource).equals(resource))
            .map(resource -> version(registry.stored(resource), resource.version().toString()))),
        names(KindCatalog.all().stream().flatMap(kind -> kind.others().stream()
            .map(other -> kind.group() + "/" + kind.kind() + " as " + other.version()))));
  }

  private static String version(Resource stored, String version) {
    return stored.group() + "/" + stored.kind() + " as " + version;
  }

  /** A line each, so that a difference is read at a glance. */
  private static String names(Stream<String> names) {
    return String.join("\n", names.collect(toCollection(TreeSet::new)));
  }

  @Test
  void fields_are_selected() {
    var pods = BuiltInKind.of("", "Pod").fields();
    var pod = Yaml.node("""
        metadata: {name: p, namespace: n}
        spec: {nodeName: n1}
        status: {phase: Running, podIPs: [{ip: 10.0.0.1}]}
        """);
    for (var right : new String[] {"metadata.name=p", "spec.nodeName==n1,status.phase!=Pending", "spec.host=n1",
        "spec.hostNetwork=false", "status.podIPs=10.0.0.1", "status.nominatedNodeName="}) {
      var selector = FieldSelector.parse(right);
      pods.check(selector);
      assertEquals(true, selector.matches(pods, pod), right);
    }
    assertEquals(false, FieldSelector.parse("metadata.name=q").matches(pods, pod));
  }

  @Test
  void a_field_that_a_kind_does_not_offer_is_refused() {
    assertEquals("field label not supported: spec.foo", assertThrows(Refusal.class,
        () -> BuiltInKind.of("", "Pod").fields().check(FieldSelector.parse("spec.foo=1"))).text());
    assertEquals("\"spec.foo\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\"",
        assertThrows(Refusal.class,
            () -> BuiltInKind.of("", "ConfigMap").fields().check(FieldSelector.parse("spec.foo=1"))).text());
  }
}
