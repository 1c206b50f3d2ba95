package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.fixture.Yaml;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Expressions come to the same as on kube-apiserver 1.32.3, whose outcomes are recorded in libraries.tsv. */
final class LibrariesTest {
  private static final JsonNode SCHEMA = Yaml.node("""
      properties:
        f: {type: array, items: {type: number}}
        d: {type: array, items: {type: string, format: duration}}
      """);
  private static final Object SELF =
      Values.of(Yaml.node("{e: '', 'n': 3, l: [x, 'y'], f: [1.5], d: [9s, 1m]}"), SCHEMA);
  private static final Language LANGUAGE = new Language(Set.of("self"));

  private static String outcome(String text) {
    Expression expression;
    try {
      expression = LANGUAGE.compile(text);
    } catch (BadExpression _) {
      return "refused";
    }
    try {
      return String.valueOf(expression.evaluate(Map.of("self", SELF), new Budget(Budget.RULES)));
    } catch (BadExpression _) {
      return "error";
    }
  }

  @ParameterizedTest(name = "{1}")
  @CsvFileSource(resources = "libraries.tsv", delimiter = '\t', quoteCharacter = '`')
  void outcomes_are_those_of_kubernetes(String outcome, String expression) {
    assertEquals(outcome, outcome(expression), expression);
  }

  @Test
  void a_function_says_why_it_has_failed() {
    var expression = LANGUAGE.compile("url('a/b').getHost() == ''");
    assertEquals("URL parse error during conversion from string: parse \"a/b\": invalid URI for request",
        assertThrows(BadExpression.class, () -> expression.holds(Map.of(), new Budget(Budget.RULES))).text());
  }
}
