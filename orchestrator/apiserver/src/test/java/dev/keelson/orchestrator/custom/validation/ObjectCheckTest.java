package dev.keelson.orchestrator.custom.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.apply.ManagedObject;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectCheckTest {
  @ParameterizedTest
  @CsvSource({"9223372036854775807, true", "2.0, true", "9223372036854775808, false", "-1e30, false", "1e16, false"})
  void an_integer_is_exact_in_64_bits(String number, boolean valid) {
    assertEquals(valid ? "" : "a", fields("{type: integer}", number));
    assertEquals(valid ? "" : "a", fields("{x-kubernetes-int-or-string: true}", number));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      duration     | 7d                               | 1y
      date-time    | 2020-01-02t03:04:05z             | 2020-01-02T03:04Z
      byte         | YQ==                             | YQ
      email        | A <a@example.com>                | a..b@example.com
      hostname     | é.example                        | 192.0.2.1
      ipv6         | ::ffff:192.0.2.1                 | 192.0.2.1
      mac          | 0200.0000.000a                   | 02:00-00:00:00:0a
      uuid4        | aaaaaaaaaaaa4aaa9aaaaaaaaaaaaaaa | aaaaaaaaaaaa3aaa9aaaaaaaaaaaaaaa
      isbn10       | 080442957X                       | 0804429571
      isbn13       | 978-0321751041                   | 978-0321751042
      creditcard   | 5555 5555 5555 4444              | 5555 5555 5555 4445
      rgbcolor     | rgb(0, 10, 255)                  | rgb(0, 10, 256)
      """)
  void a_format_accepts_what_kubernetes_accepts(String format, String valid, String invalid) {
    var schema = "{type: string, format: " + format + "}";
    assertEquals("", fields(schema, "'" + valid + "'"));
    assertEquals("a", fields(schema, "'" + invalid + "'"));
  }

  @Test
  void a_long_text_does_not_overflow_the_stack() {
    assertEquals("a", fields("{type: string, format: email}", "'" + "a.".repeat(500_000) + "'"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      type: string, format: duration     | self == duration('48h') | '2d'
      type: integer                      | self % 2 == 0           | 2.0
      properties: {b: {nullable: true}}  | !has(self.b)            | {b: null}
      """)
  void a_rule_sees_values_as_the_schema_describes_them(String schema, String rule, String value) {
    assertEquals("", fields("{" + schema + ", x-kubernetes-validations: [{rule: \"" + rule + "\"}]}", value));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {type: string, nullable: true, enum: [b]}              | null           | a
      {type: string, nullable: true, enum: [b, null]}        | null           | ``
      {type: string, maxLength: 2147483648}                  | 'b'            | ``
      {type: array, maxItems: 4294967297}                    | [1, 2]         | ``
      {additionalProperties: {x-kubernetes-list-type: set}}  | {b: [1, 1, 1]} | a[b][1]
      {additionalProperties: {}, x-kubernetes-validations: [{rule: 'false', fieldPath: .b}]} | {} | a.[b]
      """)
  void errors_name_their_fields(String schema, String value, String fields) {
    assertEquals(fields, fields(schema, value));
  }

  @Test
  void the_largest_integer_cannot_be_rounded_up_in_an_update() {
    var check = new ObjectCheck(JSONSchemaProps.of(Yaml.node("{type: integer}")), Release.LATEST);
    assertEquals(1, check.errors(DoubleNode.valueOf(0x1p63), LongNode.valueOf(Long.MAX_VALUE)).size());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      [{k: 2, v: 2}, {k: 1, v: 1}] | ``
      [{k: 2, v: 3}, {k: 1, v: 1}] | a <nil>
      [{k: 1, v: 1}, {k: 1, v: 1}] | a a[1] <nil>
      """)
  void the_order_of_a_list_with_keys_is_no_change(String list, String fields) {
    var schema = "{properties: {a: {type: array, maxItems: 1, x-kubernetes-list-type: map,"
        + " x-kubernetes-list-map-keys: [k], x-kubernetes-validations: [{rule: 'self.size() < 2'}]}}}";
    assertEquals(fields, updated(schema, "{a: " + list + "}", "{a: [{k: 1, v: 1}, {k: 2, v: 2}]}"));
  }

  @Test
  void list_types_bind_only_an_object_that_has_kept_them() {
    var schema = "{properties: {a: {x-kubernetes-list-type: set}, b: {x-kubernetes-list-type: set}}}";
    assertEquals("", updated(schema, "{a: [1, 1, 2], b: [3, 3]}", "{a: [1, 1], b: [3]}"));
    assertEquals("b[1]", updated(schema, "{a: [1], b: [3, 3]}", "{a: [1], b: [3]}"));
  }

  @Test
  void the_version_and_kind_are_checked_although_they_never_change() {
    var schema = "{properties: {apiVersion: {pattern: v1}, kind: {pattern: K}, a: {pattern: c}}}";
    var object = "{apiVersion: g/v2, kind: L, a: b}";
    assertEquals("apiVersion kind", updated(schema, object, object));
  }

  @Test
  void errors_of_a_status_have_relative_paths_in_their_messages() {
    var check = check("{required: [spec], properties: {status: {minProperties: 2, properties: {a: {maximum: 1}}}}}");
    assertEquals(List.of("status: Invalid value: 1:  in body should have at least 2 properties",
        "status.a: Invalid value: 2: a in body should be less than or equal to 1"),
        texts(check.statusErrors(Yaml.node("{status: {a: 2}}"), Yaml.node("{}"))));
  }

  @Test
  void a_broken_rule_shows_only_a_scalar() {
    var rules = "x-kubernetes-validations: [{rule: 'false', message: never}]";
    var check = check("{properties: {a: {type: object, %1$s, properties: {b: {type: integer, %1$s}}}}}"
        .formatted(rules));
    assertEquals(List.of("a: Invalid value: never", "a.b: Invalid value: 2: never"),
        texts(check.errors(Yaml.node("{a: {b: 2}}"), MissingNode.getInstance())));
  }

  private static ObjectCheck check(String schema) {
    return new ObjectCheck(JSONSchemaProps.of(Yaml.node(schema)), Release.LATEST);
  }

  private static List<String> texts(List<FieldError> errors) {
    return errors.stream().map(FieldError::text).toList();
  }

  private static String updated(String schema, String object, String old) {
    return check(schema).errors(Yaml.node(object), Yaml.node(old)).stream().map(FieldError::path)
        .collect(Collectors.joining(" "));
  }

  /** The fields that the errors name, for an object with one field. */
  private static String fields(String schema, String value) {
    return new ObjectCheck(
        JSONSchemaProps.of(Yaml.node("{type: object, properties: {a: " + schema + "}}")), Release.LATEST)
        .errors(ManagedObject.json("{a: " + value + "}"), MissingNode.getInstance()).stream().map(FieldError::path)
        .collect(Collectors.joining(" "));
  }
}
