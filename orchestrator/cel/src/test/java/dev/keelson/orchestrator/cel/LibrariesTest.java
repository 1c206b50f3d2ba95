package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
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
      Values.of(Yaml.node("{e: '', 'n': 3, l: [x, 'y'], f: [1.5], d: [9s, 1m]}"), JSONSchemaProps.of(SCHEMA));
  private static final CelEnvironment LATEST = new CelEnvironment(Set.of("self"));
  private static final CelEnvironment LANGUAGE = LATEST.forRelease(Release.V1_32);

  private static String outcome(CelEnvironment language, String text) {
    Expression expression;
    try {
      expression = language.compile(text);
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
    assertEquals(outcome, outcome(LANGUAGE, expression), expression);
    if (!outcome.equals("refused")) {
      assertEquals(outcome, outcome(LATEST, expression), expression);
    }
  }

  /** The outcomes up to 1.34 are those of kube-apiserver 1.34.3. */
  @ParameterizedTest(name = "{2}")
  @CsvFileSource(resources = "newer-libraries.tsv", delimiter = '\t', quoteCharacter = '`')
  void a_library_is_available_from_its_release_on(Release since, String outcome, String expression) {
    var before = Release.parse("1." + (since.minor() - 1));
    assertEquals("refused", outcome(LATEST.forRelease(before), expression));
    assertEquals(outcome, outcome(LATEST.forRelease(since), expression));
    assertEquals(outcome, outcome(LATEST, expression));
  }

  @Test
  void a_function_says_why_it_has_failed() {
    var expression = LANGUAGE.compile("url('a/b').getHost() == ''");
    assertEquals("URL parse error during conversion from string: parse \"a/b\": invalid URI for request",
        assertThrows(BadExpression.class, () -> expression.isTrue(Map.of(), new Budget(Budget.RULES))).text());
  }
}
