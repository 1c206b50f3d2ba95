package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expressions as Kubernetes' documentation has them, each of which holds. */
final class CelEnvironmentTest {
  private static final CelEnvironment LANGUAGE = new CelEnvironment(Set.of("self"));

  private final Budget budget = new Budget(Budget.RULES);

  @ParameterizedTest
  @ValueSource(strings = {
      "quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('50k').add(20).compareTo(quantity('50020')) == 0",
      "quantity('50k').sub(quantity('20k')).asInteger() == 30000 && !quantity('50m').isInteger()",
      "quantity('-1').sign() == -1 && quantity('500m').asApproximateFloat() == 0.5 && !isQuantity('1.3Gb')",
      "isURL('https://user:pass@example.com:80/path?k=v') && !isURL('../relative')",
      "url('https://example.com:80/p%20q?a=1&a=2').getHost() == 'example.com:80'",
      "url('https://example.com:80/p%20q?a=1&a=2').getQuery()['a'] == ['1', '2']",
      "url('https://[::1]:80/p%20q').getHostname() == '::1' && url('https://x/p%20q').getEscapedPath() == '/p%20q'",
      "url('/path').getScheme() == '' && url('/path').getPort() == ''",
      "isIP('::1') && ip('127.0.0.1').family() == 4 && ip('::1').isLoopback() && !isIP('1.2.3')",
      "ip.isCanonical('2001:db8::abcd') && !ip.isCanonical('2001:DB8::ABCD') && string(ip('::1')) == '::1'",
      "cidr('192.168.0.0/24').containsIP('192.168.0.1') && !cidr('192.168.0.0/24').containsIP(ip('192.168.1.1'))",
      "cidr('192.168.0.0/16').containsCIDR('192.168.10.0/24') && cidr('10.1.2.3/8').masked() == cidr('10.0.0.0/8')",
      "cidr('192.168.0.0/24').prefixLength() == 24 && string(cidr('10.0.0.0/8')) == '10.0.0.0/8' && isCIDR('::/0')",
      "!format.dns1123Label().validate('my-name').hasValue() && format.dns1123Label().validate('My').hasValue()",
      "format.named('uuid').hasValue() && !format.named('nonsense').hasValue()",
      "!format.named('date').value().validate('2026-01-31').hasValue()",
      "[1, 2, 3, 2].indexOf(2) == 1 && [1, 2, 3, 2].lastIndexOf(2) == 3 && ['a'].indexOf('b') == -1",
      "'abcb'.indexOf('b') == 1 && 'abcb'.lastIndexOf('b') == 3 && self.indexOf('y') == 1",
      "[3, 1].sum() == 4 && [1, 3].isSorted() && 'a12b3'.findAll('[0-9]+') == ['12', '3'] && string(5) == '5'",
  })
  void functions_of_kubernetes_are_known(String expression) {
    assertTrue(LANGUAGE.compile(expression).isTrue(Map.of("self", List.of("x", "y")), budget), expression);
  }

  @Test
  void what_cannot_be_read_is_an_error() {
    assertThrows(BadExpression.class,
        () -> LANGUAGE.compile("cidr('1.2.3.4').prefixLength() == 1").isTrue(Map.of(), budget));
    assertEquals("[x, y]", LANGUAGE.compile("self").evaluate(Map.of("self", List.of("x", "y")), budget).toString());
  }

  /** Where a schema says that the order of a list means nothing, or that keys tell its items apart. */
  @ParameterizedTest
  @ValueSource(strings = {
      "self.set == ['b', 'a'] && self.set != ['a'] && self.set != ['a', 'c']",
      "self.set + ['b', 'c'] == ['c', 'a', 'b']",
      "self.map == [{'k': 2, 'v': 'y'}, {'k': 1, 'v': 'x'}] && self.map != [{'k': 2, 'v': 'x'}, {'k': 1, 'v': 'x'}]",
      "self.map + [{'k': 2, 'v': 'z'}] == [{'k': 2, 'v': 'z'}, {'k': 1, 'v': 'x'}] && self == self",
      "self.list == ['a', 'b'] && self.list != ['b', 'a'] && (self.list + ['a']).size() == 3 && self.set[0] == 'a'"
  })
  void some_lists_have_no_order(String expression) {
    var schema = Yaml.node("""
        properties:
          set: {type: array, x-kubernetes-list-type: set}
          list: {type: array, x-kubernetes-list-type: atomic}
          map: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: {properties: {k: {}}}}
        """);
    var self = Values.of(
        Yaml.node("{set: [a, b], list: [a, b], map: [{k: 1, v: x}, {k: 2, v: y}]}"), JSONSchemaProps.of(schema));
    assertTrue(LANGUAGE.compile(expression).isTrue(Map.of("self", self), budget), expression);
  }
}
