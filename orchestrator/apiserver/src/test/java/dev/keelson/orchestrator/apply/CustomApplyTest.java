package dev.keelson.orchestrator.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.CustomShapes;
import dev.keelson.orchestrator.schema.StructShape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server-side apply with the shapes of a structural schema. */
final class CustomApplyTest {
  private static final StructShape SHAPE = new CustomShapes(ManagedObject.SCHEMA, "a.b/v1").kind("Thing", Yaml.node("""
      properties:
        limit: {type: integer, nullable: true}
        automated: {type: object, nullable: true, properties: {heal: {type: boolean}}}
        labels: {type: object, additionalProperties: {type: string, nullable: true}}
        names: {type: array, x-kubernetes-list-type: set, items: {type: string}}
        free: {type: object, x-kubernetes-preserve-unknown-fields: true}
        whole: {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-map-type: atomic}
        steps:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [name]
          items: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {name: {type: string}}}
      """));

  private final ManagedObject thing = new ManagedObject("a.b/v1", SHAPE, Release.LATEST);

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {automated: {heal: true}}         | {automated: {}}
      {automated: {heal: true}}         | {automated: null}
      {automated: {heal: true}}         | {}
      {labels: {a: 'b'}}                | {labels: {}}
      {labels: {a: 'b'}}                | {labels: {a: null}}
      {names: ['a']}                    | {names: []}
      {free: {a: {b: 1}}}               | {free: {a: {}}}
      {steps: [{name: 'a', b: {c: 1}}]} | {steps: [{name: 'a', b: {}, c: null}]}
      {limit: 1}                        | {limit: null}
      """)
  void the_only_manager_gets_what_it_applies(String first, String second) {
    assertEquals(ManagedObject.json(second), thing.apply("a", first).apply("a", second).content());
  }

  @Test
  void the_empty_objects_and_nulls_of_another_manager_stay() {
    var others = "{limit: null, automated: {}, steps: [{name: 'a', b: {}}]}";
    thing.apply("b", others).apply("a", "{automated: {heal: true}, steps: [{name: 'a', b: {c: 1}}]}");
    assertEquals(ManagedObject.json(others), thing.apply("a", "{}").content());
  }

  @Test
  void an_emptied_object_of_a_built_in_kind_stays_too() {
    var emptied = "{spec: {volumes: [{name: 'a', downwardAPI: {}}]}}";
    var pod = new ManagedObject("v1", "Pod", Release.LATEST).apply("a", emptied.replace("{}", "{defaultMode: 1}"));
    assertEquals(ManagedObject.json(emptied), pod.apply("a", emptied).content());
  }

  @Test
  void an_atomic_free_form_object_is_replaced_as_a_whole() {
    thing.apply("a", "{whole: {a: 1}}").force("b", "{whole: {b: 1}}");
    assertEquals(ManagedObject.json("{whole: {b: 1}}"), thing.content());
  }

  @Test
  void the_members_of_an_object_that_a_scalar_replaces_lose_their_manager() {
    thing.apply("a", "{free: {a: {b: 1}}}").force("b", "{free: {a: 1}}");
    assertEquals("[b:A@00{f:free:{f:a:}}]", thing.managers());
  }
}
