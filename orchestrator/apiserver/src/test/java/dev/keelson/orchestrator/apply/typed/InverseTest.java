package dev.keelson.orchestrator.apply.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.Shape;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InverseTest {
  private static final Shape POD =
      Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).stored("", "pods").orElseThrow().shape();

  /** The fields of one container. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # before   | after        | live                | result              | conflict
      image: a   | image: b     | image: b, tty: true | image: a, tty: true |
      image: a   | image: b     | image: a, tty: true | image: a, tty: true |
      image: a   | image: b     | image: c, tty: true | image: a, tty: true | .image
      image: a   | image: b     | tty: true           | image: a, tty: true | .image
      tty: true  | stdin: true  | stdin: true, image: c | tty: true, image: c |
      args: [a]  | args: [a, b] | args: [a, b, c]     | args: [a]           | .args
      '' | resources: {limits: {a: 1}} | resources: {limits: {a: 1, b: 2}} | resources: {limits: {b: 2}} |
      '' | startupProbe: {exec: {}} | startupProbe: {exec: {}, periodSeconds: 2} | '' | .startupProbe
      """)
  void only_the_fields_of_the_change_go_back(
      String before, String after, String live, String result, @Nullable String conflict) {
    check(pod(before), pod(after), pod(live), pod(result), conflict);
  }

  /** Environment variables, whose order matters: a letter is a name, and a digit its value. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # before | after    | live     | result      | conflict
      a1 b1    | a2 b1    | a2 b2    | a1 b2       |
      a1       | a1 b1    | c1 a1 b1 | c1 a1       |
      a1 b1 c1 | a1 c1    | a1 c1 d1 | a1 b1 c1 d1 |
      a1 b1    | b1 a1    | b2 a1    | a1 b2       |
      a1 b1    | a2 b1    | b1 a2    | b1 a1       |
      ''       | a1       | a1 b1    | b1          |
      a1       | ''       | b1       | a1 b1       |
      ''       | a1 b1    | a1       | ''          |
      a1       | a1 b1    | a1 b2    | a1          | .env[name="b"]
      a1 b1    | a1 b2    | a1       | a1 b1       | .env[name="b"]
      a1 a2    | a1 a3    | a1 a3 b1 | a1 a2       | .env
      """)
  void items_are_found_by_their_keys(
      String before, String after, String live, String result, @Nullable String conflict) {
    check(withEnv(before), withEnv(after), withEnv(live), withEnv(result), conflict);
  }

  private static void check(
      ObjectNode before, ObjectNode after, ObjectNode live, ObjectNode result, @Nullable String conflict) {
    var conflicts = Stream.ofNullable(conflict).map(path -> ".spec.containers[name=\"app\"]" + path).toList();
    var untouched = live.deepCopy();
    assertEquals(new Inverse.Result(result, conflicts), Inverse.of(before, after, live, POD));
    assertEquals(untouched, live);
    assertEquals(new Inverse.Result(before, List.of()), Inverse.of(before, after, after, POD));
  }

  private static ObjectNode withEnv(String items) {
    return pod(items.isEmpty() ? "" : "env: [" + items.replaceAll("(\\w)(\\d)", "{name: $1, value: '$2'},") + "]");
  }

  private static ObjectNode pod(String container) {
    return Yaml.object("{spec: {containers: [{name: app, " + container + "}]}}");
  }
}
