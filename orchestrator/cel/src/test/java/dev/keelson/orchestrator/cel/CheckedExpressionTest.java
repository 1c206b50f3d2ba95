package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.cel.type.SchemaTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is known of expressions before they run. Costs are the figures of Kubernetes 1.32 for the same schemas. */
final class CheckedExpressionTest {
  private static CheckedExpression outline(String schema, String expression) {
    var type = SchemaTypes.of("selfType", JSONSchemaProps.of(Yaml.node(schema)), false).orElseThrow();
    return new CelEnvironment(Map.of("self", type, "oldSelf", type)).typeCheck(expression);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {type: array, items: {type: number}}                            | self.all(x, true)                | 4718591
      {type: array, items: {type: number}, maxItems: 10}              | self.all(x, true)                | 32
      {type: array, items: {type: string}}                            | self.all(x, true)                | 3145727
      {type: array, items: {type: string, format: date-time}}         | self.all(x, true)                | 428963
      {type: array, items: {x-kubernetes-int-or-string: true}}        | self.all(x, true)                | 4718591
      {type: array, items: {type: number}, maxItems: 10}              | self.all(x, self.all(y, true))   | 352
      {type: array, items: {type: integer}, maxItems: 10}             | self.sum() == self.max()         | 23
      {type: array, items: {type: string}}                            | self[1] == self[1]               | 314577
      {type: array, items: {type: string, maxLength: 10}, maxItems: 10} | self.isSorted() == true        | 52
      {type: array, items: {type: string, maxLength: 10}, maxItems: 10} | self.join(' ') == 'aa bb'      | 43
      {type: object, additionalProperties: {type: number}}            | self.all(x, true)                | 1348169
      {type: object, additionalProperties: {type: number}}            | has(self.x)                      | 1
      {type: object, additionalProperties: {type: string, format: duration}} | self["c"] == self["d"]    | 8
      {type: array, items: {type: string, maxLength: 10}, maxItems: 10} | sets.contains(self, self)      | 103
      {type: array, items: {type: string, maxLength: 10}, maxItems: 10} | sets.equivalent(self, self)    | 203
      {type: string}                                                  | self.contains('test')            | 314574
      {type: string, maxLength: 10}                                   | self.contains('test')            | 5
      {type: string}                                                  | size(self + "hello") > size("hello") | 314578
      {type: string, maxLength: 50}                                   | self.matches("x")                | 22
      {type: string}                                                  | self.find('[0-9]+') == ''        | 629147
      {type: string, maxLength: 10}                                   | self.lowerAscii() == 'lower!'    | 6
      {type: string, maxLength: 10}                                   | cidr(self) == cidr(self).masked() | 12
      {type: string, maxLength: 10}                                   | quantity(self) == quantity('1')  | 7
      {type: string, enum: [A, B, C, LongValue]}                      | self.contains('A')               | 2
      {type: object, properties: {a: {type: string}, b: {type: string}}} | self.a.split(self.b) == []    | 629160
      """)
  void a_cost_follows_from_the_limits_of_the_schema(String schema, String expression, long cost) {
    var type = SchemaTypes.of("selfType", JSONSchemaProps.of(Yaml.node(schema)), false).orElseThrow();
    assertEquals(cost, outline(schema, expression).cost(type));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      self.size > 3         | ERROR: <input>:1:5: undefined field 'size'
      self.a == 3           | ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(string, int)'
      self.a +              | ERROR: <input>:1:9: Syntax error: mismatched input '<EOF>' expecting
      other                 | ERROR: <input>:1:1: undeclared reference to 'other' (in container '')
      """)
  void what_is_wrong_is_told_in_the_words_of_kubernetes(String expression, String error) {
    var wrong = assertThrows(BadExpression.class,
        () -> outline("{type: object, properties: {a: {type: string}}}", expression)).text();
    assertEquals(error, wrong.lines().findFirst().orElseThrow().replaceFirst("(?<=expecting) .*", ""));
    assertEquals(" | " + expression, wrong.lines().skip(1).findFirst().orElseThrow());
  }

  @Test
  void who_has_used_up_a_budget_is_told_by_the_next_expression() {
    var budget = new Budget(7);
    budget.spend(7);
    assertFalse(budget.isSpent());
    assertThrows(Budget.Spent.class, () -> budget.spend(1));
    assertTrue(budget.isSpent());
  }

  @Test
  void an_evaluation_that_costs_too_much_is_ended() {
    var rule = new CelEnvironment(Map.of("self", DeclType.ANY))
        .compile("self.all(x, self.all(y, x == y))");
    var budget = new Budget(Budget.RULES);
    var same = Map.of("self", Collections.nCopies(1000, "a"));
    var spent = assertThrows(Budget.Spent.class, () -> rule.isTrue(same, budget));
    assertEquals("'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to"
        + " call cost exceeds limit for rule: all are the same", spent.text("all are the same"));
    assertTrue(rule.isTrue(Map.of("self", Collections.nCopies(10, "a")), budget), "the next one has its own limit");
  }
}
