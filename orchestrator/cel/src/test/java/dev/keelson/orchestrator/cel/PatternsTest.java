package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.re2j.PatternSyntaxException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The patterns that are too large here are just above the limit, so that a failure does not take all memory. */
final class PatternsTest {
  private static final CelEnvironment LANGUAGE = new CelEnvironment(Set.of("self"));

  private static boolean holds(Expression expression, String self) {
    return expression.isTrue(Map.of("self", self), new Budget(Budget.RULES));
  }

  @ParameterizedTest
  @ValueSource(strings = {"(a{1000}){300}", "((){1000}){300}", "(a{1000})(?i){300}", "(a{1000})(?){300}",
      "(a{1000})*(?i){300}", "a{1000}?\\Q\\E{300}"})
  void nested_repetitions_are_limited_however_they_are_written(String pattern) {
    assertThrows(PatternSyntaxException.class, () -> Patterns.compile(pattern));
  }

  @Test
  void usual_patterns_are_compiled() {
    assertTrue(Patterns.compile("(?i)^(?:[a-z]([-a-z0-9]{0,61}[a-z0-9])?\\.?){1,16}$").matches("Www.example"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'a'.matches(self)", "matches('a', self)", "'a'.find(self) == ''"})
  void expressions_have_the_same_limit(String text) {
    var expression = LANGUAGE.compile(text);
    var error = assertThrows(BadExpression.class, () -> holds(expression, "(a{1000}){300}")).text();
    assertTrue(error.contains("expression too large"), error);
  }

  @Test
  void matches_searches_the_whole_text() {
    var expression = LANGUAGE.compile("self.matches('b+c')");
    assertTrue(holds(expression, "abbcd"));
    assertFalse(holds(expression, "ac"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"self.matches('(')", "[self].all(x, matches(x, '(a{1000}){300}'))"})
  void a_wrong_literal_is_refused_with_its_expression(String text) {
    var error = assertThrows(BadExpression.class, () -> LANGUAGE.compile(text)).text();
    assertTrue(error.contains("error parsing regexp"), error);
  }
}
