package dev.keelson.orchestrator.custom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of an object whose kind is defined by a schema. */
final class CustomResourceTest {
  private static final CustomKinds KINDS = new CustomKinds(Release.V1_32);
  private static final Schema SCHEMA = Schema.load();
  private static final Codec CODEC = new Codec(SCHEMA);

  private static final String SPEC = """
      type: object
      properties:
        spec:
          type: object
          required: [when]
          x-kubernetes-validations:
          - {rule: "self.size <= self.most", messageExpression: "string(self.size) + ' is too much'"}
          - {rule: "self.when == oldSelf.when", message: when cannot change}
          properties:
            when: {type: string, maxLength: 5, minLength: 2, pattern: '^[a-z]+$'}
            size: {type: integer, default: 1, minimum: 1, exclusiveMaximum: true, maximum: 9}
            most: {type: integer, default: 5}
            share: {type: number, multipleOf: 0.5}
            mode: {type: string, enum: [Quick, Slow], nullable: true}
            port: {x-kubernetes-int-or-string: true}
            date: {type: string, format: date-time}
            free: {type: object, x-kubernetes-preserve-unknown-fields: true}
            inner: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
            kept:
              type: array
              x-kubernetes-preserve-unknown-fields: true
              items: {type: object, properties: {known: {type: object}}}
            names: {type: array, maxItems: 2, x-kubernetes-list-type: set, items: {type: string}}
            steps:
              type: array
              x-kubernetes-list-type: map
              x-kubernetes-list-map-keys: [name]
              items: {type: object, required: [name], properties: {name: {type: string}}}
            labels: {type: object, additionalProperties: {type: string}}
            one:
              type: object
              oneOf: [{required: [a]}, {required: [b]}]
              properties: {a: {type: string}, b: {type: string}}
      """;

  private static final Resource RESOURCE = resource(SPEC);

  private static ObjectNode definition(String schema) {
    var definition = Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
          versions: [{name: v1, served: true, storage: true, subresources: {status: {}}}]
        """);
    ((ObjectNode) definition.path("spec").path("versions").path(0)).putObject("schema")
        .set("openAPIV3Schema", Yaml.node(schema));
    return definition;
  }

  private static Resource resource(String schema) {
    var settled = Establishment.of(CustomResourceDefinition.of(definition(schema)), List.of(), "2026-01-01T00:00:00Z");
    return CrdResources.resources(settled, SCHEMA).getFirst();
  }

  private static Decoded read(String spec) {
    var body = "{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here}, spec: " + spec + "}";
    return CODEC.decode(body.getBytes(StandardCharsets.UTF_8), Format.YAML,
        new Target("example.com/v1", "Thing", RESOURCE.shape()));
  }

  private static ObjectNode filled(String spec) {
    var object = read(spec).object();
    KINDS.defaults(RESOURCE, object);
    return object;
  }

  private static String texts(List<FieldError> errors) {
    return errors.stream().map(FieldError::text).collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {when: ab, lost: 1}           | {"most":5,"size":1,"when":"ab"}                  | unknown field "spec.lost"
      {when: ab, steps: [{name: a, b: 1}]} | {"most":5,"size":1,"steps":[{"name":"a"}],"when":"ab"} \
      | unknown field "spec.steps[0].b"
      {when: ab, free: {a: {b: 1}}} | {"free":{"a":{"b":1}},"most":5,"size":1,"when":"ab"} | ``
      {when: ab, kept: [{a: {b: [{c: 1}]}, known: {d: 1}}]} \
      | {"kept":[{"a":{"b":[{"c":1}]},"known":{}}],"most":5,"size":1,"when":"ab"} \
      | unknown field "spec.kept[0].known.d"
      {when: ab, size: null}        | {"most":5,"size":1,"when":"ab"}                  | ``
      {when: ab, labels: {a: null, b: c}} | {"labels":{"b":"c"},"most":5,"size":1,"when":"ab"} | ``
      {when: ab, mode: null}        | {"mode":null,"most":5,"size":1,"when":"ab"}      | ``
      {when: ab, size: 0, port: ""} | {"most":5,"port":"","size":0,"when":"ab"}        | ``
      """)
  void unknown_fields_go_and_defaults_come(String spec, String kept, String problems) {
    assertEquals(problems, String.join(", ", read(spec).problems()));
    assertEquals(Yaml.node(kept), filled(spec).path("spec"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {when: ab}                     | ``
      {when: ab, size: 9, most: 10}  | spec.size: Invalid value: 9: spec.size in body should be less than 9
      {when: ab, size: 0}            | spec.size: Invalid value: 0: spec.size in body should be greater than or equal \
      to 1
      {when: ab, size: 7}            | spec: Invalid value: "object": 7 is too much
      {when: a}                      | spec.when: Invalid value: "a": spec.when in body should be at least 2 chars long
      {when: A1}                     | spec.when: Invalid value: "A1": spec.when in body should match '^[a-z]+$'
      {when: ab, share: 0.7}         | spec.share: Invalid value: 0.7: spec.share in body should be a multiple of 0.5
      {when: ab, share: 1}           | ``
      {when: ab, port: http}         | ``
      {when: ab, port: 80}           | ``
      {when: ab, steps: [{name: a}, {name: a}]} | spec.steps[1]: Duplicate value: {"name":"a"}
      {when: ab, names: [a, a]}      | spec.names[1]: Duplicate value: "a"
      {when: ab, one: {a: x, b: x}}  | <nil>: Invalid value: "": "spec.one" must validate one and only one schema \
      (oneOf). Found 2 valid alternatives
      """)
  void a_schema_is_kept(String spec, String errors) {
    assertEquals(errors, texts(KINDS.checkCreate(RESOURCE, filled(spec))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {}                          | spec.when: Required value
      {when: ab, size: "7"}       | spec.size: Invalid value: "string": spec.size in body must be of type integer: \
      "string"
      {when: ab, size: 1.5}       | spec.size: Invalid value: "number": spec.size in body must be of type integer: \
      "number"
      {when: ab, labels: {a: 1}}  | spec.labels.a: Invalid value: "integer": spec.labels.a in body must be of type \
      string: "integer"
      {when: ab, inner: {kind: A}} | spec.inner.apiVersion: Required value: must not be empty
      {when: ab, one: {}}         | <nil>: Invalid value: "": "spec.one" must validate one and only one schema \
      (oneOf). Found none valid; spec.one.a: Required value
      {when: ab, mode: Odd}       | spec.mode: Unsupported value: "Odd": supported values: "Quick", "Slow"
      {when: ab, names: [a, b, c]} | spec.names: Too many: 3: must have at most 2 items
      {when: ab, date: today}     | spec.date: Invalid value: "today": spec.date in body must be of type date-time: \
      "today"
      """)
  void rules_wait_until_the_form_is_right(String spec, String error) {
    var waits = "; <nil>: Invalid value: \"null\": some validation rules were not checked because the object was"
        + " invalid; correct the existing errors to complete validation";
    assertEquals(error + waits, texts(KINDS.checkCreate(RESOURCE, filled(spec))));
  }

  @Test
  void a_date_is_a_time_to_rules() {
    var dated = resource("{type: object, properties: {a: {type: string, format: date, x-kubernetes-validations:"
        + " [{rule: \"self > timestamp('2026-01-31T12:00:00Z')\", message: too early}]}}}");
    var object = "{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here}, a: '%s'}";
    assertEquals("", texts(KINDS.checkCreate(dated, Yaml.object(object.formatted("2026-02-01")))));
    assertEquals("a: Invalid value: \"string\": too early",
        texts(KINDS.checkCreate(dated, Yaml.object(object.formatted("2026-01-31")))));
  }

  @Test
  void a_rule_may_compare_with_what_was() {
    assertEquals("", texts(KINDS.checkUpdate(RESOURCE, "", filled("{when: ab, size: 2}"), filled("{when: ab}"))));
    assertEquals("spec: Invalid value: \"object\": when cannot change",
        texts(KINDS.checkUpdate(RESOURCE, "", filled("{when: cd}"), filled("{when: ab}"))));
  }

  @Test
  void rules_of_a_value_do_not_judge_null() {
    var nullable = resource("{type: object, properties: {a: {type: string, nullable: true, x-kubernetes-validations:"
        + " [{rule: 'self.size() > 1'}, {rule: 'self == oldSelf'}]}}}");
    var object = "{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here}, a: ";
    var some = Yaml.object(object + "bc}");
    var none = Yaml.object(object + "null}");
    assertEquals("", texts(KINDS.checkUpdate(nullable, "", none, some)));
    assertEquals("", texts(KINDS.checkUpdate(nullable, "", some, none)));
  }

  @Test
  void what_a_stricter_schema_would_refuse_today_may_stay_as_it_is() {
    var old = filled("{when: A1, size: 7}");
    assertEquals(2, KINDS.checkCreate(RESOURCE, old).size());
    var labelled = old.deepCopy();
    labelled.withObjectProperty("metadata").putObject("labels").put("a", "b");
    assertEquals("", texts(KINDS.checkUpdate(RESOURCE, "", labelled, old)));
    assertEquals("", texts(KINDS.checkUpdate(RESOURCE, "", filled("{when: A1, size: 2}"), filled("{when: A1}"))));
  }

  @Test
  void items_of_a_list_that_stays_as_it_is_are_not_held_against_new_rules() {
    var stricter = resource("{type: object, properties: {a: {type: array, items: {type: string,"
        + " x-kubernetes-validations: [{rule: 'self.size() > 1', message: too short}]}}}}");
    var object = "{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here%s}, a: [%s]}";
    var old = Yaml.object(object.formatted("", "b"));
    assertEquals("", texts(KINDS.checkUpdate(
        stricter, "", Yaml.object(object.formatted(", labels: {l: m}", "b")), old)));
    assertEquals("a[0]: Invalid value: \"string\": too short", texts(KINDS.checkUpdate(
        stricter, "", Yaml.object(object.formatted("", "b, cd")), old)));
  }

  @Test
  void metadata_is_that_of_every_kind() {
    var wrong = "{apiVersion: example.com/v1, kind: Thing, metadata: {labels: {a: 1}}}";
    var refusal = assertThrows(Refusal.class, () -> CODEC.decode(wrong.getBytes(StandardCharsets.UTF_8), Format.YAML,
        new Target("example.com/v1", "Thing", RESOURCE.shape())));
    assertTrue(refusal.text().contains("cannot unmarshal number into Go struct field"), refusal.text());
  }

  @Test
  void names_belong_to_who_came_first() {
    var now = "2026-01-01T00:00:00Z";
    var first = Establishment.of(CustomResourceDefinition.of(definition(SPEC)), List.of(), now);
    assertTrue(CrdResources.isEstablished(first));
    var second = definition(SPEC);
    second.withObjectProperty("metadata").put("name", "items.example.com");
    second.withObjectProperty("spec").withObjectProperty("names").put("plural", "items").put("singular", "item");
    var refused = Establishment.of(CustomResourceDefinition.of(second), List.of(first), now);
    assertEquals("ListKindConflict",
        refused.json().path("status").path("conditions").path(0).path("reason").asText());
    assertEquals("False", refused.json().path("status").path("conditions").path(1).path("status").asText());
    assertTrue(CrdResources.isEstablished(Establishment.of(refused, List.of(), now)), "once the names are free");
  }

  @Test
  void the_most_stable_version_is_preferred() {
    var versions = new ArrayList<>(List.of("foo", "v1alpha1", "v2", "v1beta2", "v11", "v1beta10", "a", "v1"));
    versions.sort(VersionOrder.PREFERRED);
    assertEquals(List.of("v11", "v2", "v1", "v1beta10", "v1beta2", "v1alpha1", "a", "foo"), versions);
  }

  @Test
  void finalizers_need_no_slash() {
    var plain = resource("{type: object}");
    var old = Yaml.object("{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here}}");
    var held = old.deepCopy();
    held.withObjectProperty("metadata").putArray("finalizers").add("resources-finalizer.example.com");
    assertEquals("", texts(KINDS.checkCreate(plain, held)));
    assertEquals("", texts(KINDS.checkUpdate(plain, "", held, old)));
  }

  @Test
  void fields_that_a_version_does_not_have_are_not_converted_into_it() {
    var newer = resource("{type: object, properties: {a: {type: string}}}");
    var older = Yaml.object("{apiVersion: example.com/v1beta1, kind: Thing, metadata: {name: x}, a: b, old: c}");
    var converted = new Converter((_, review, _) -> review, () -> "id").convert(List.of(older), newer).getFirst();
    assertEquals("b", converted.path("a").asText());
    assertFalse(converted.has("old"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      kind: My-Kind, apiVersion: a/v1, metadata: {name: A_b, finalizers: [x]} | ``
      kind: A, apiVersion: ''                             | e.apiVersion: Invalid value: "": must not be empty
      kind: A, apiVersion: 1                              | e.apiVersion: Invalid value: 1: must be a string
      kind: A, apiVersion: a/b/c                          | e.apiVersion: Invalid value: "a/b/c": unexpected Group
      kind: a b, apiVersion: v1                           | e.kind: Invalid value: "a b": may have mixed case, but
      kind: A, apiVersion: v1, metadata: {name: a/b}      | e.metadata.name: Invalid value: "a/b": may not contain '/'
      kind: A, apiVersion: v1, metadata: {namespace: A}   | e.metadata.namespace: Invalid value: "A": a lowercase
      kind: A, apiVersion: v1, metadata: {labels: {_: c}} | e.metadata.labels: Invalid value: "_": name part
      """)
  void an_embedded_object_has_a_valid_type_and_metadata(String members, String error) {
    var holder = resource("{type: object, properties: {e: {type: object, x-kubernetes-embedded-resource: true,"
        + " x-kubernetes-preserve-unknown-fields: true}}}");
    var errors = texts(KINDS.checkCreate(holder, Yaml.object(
        "{apiVersion: example.com/v1, kind: Thing, metadata: {name: x, namespace: here}, e: {" + members + "}}")));
    assertTrue(error.isEmpty() ? errors.isEmpty() : errors.startsWith(error), errors);
  }

  @Test
  void an_applied_null_is_refused_unless_it_has_a_default() {
    var object = read("{when: ab, size: null, date: null}").object();
    KINDS.defaultsOfApplied(RESOURCE, object);
    assertEquals(List.of("spec.date", "<nil>"), paths(KINDS.checkCreate(RESOURCE, object)));
  }

  private static List<String> paths(List<FieldError> errors) {
    return errors.stream().map(FieldError::path).toList();
  }

  @Test
  void a_new_finalizer_without_a_path_gets_a_warning() {
    var warnings = new ArrayList<String>();
    KINDS.warn(RESOURCE, Yaml.object("metadata: {finalizers: [old, new, orphan, a.b/c]}"),
        Yaml.object("metadata: {finalizers: [old]}"), warnings::add);
    assertEquals(List.of("metadata.finalizers: \"new\": prefer a domain-qualified finalizer name to avoid accidental"
        + " conflicts with other finalizer writers"), warnings);
  }
}
