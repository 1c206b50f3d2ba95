package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NoProxyTest {
  private static String exempt(String dns, Map<String, String> inherited) {
    var variables = new HashMap<>(inherited);
    NoProxy.of(List.of("10.0.0.1"), dns).addTo(variables);
    return variables.getOrDefault("NO_PROXY", "unset");
  }

  @Test
  void the_node_and_the_apis_service_are_added_to_the_operators_exceptions() {
    assertEquals("a.test,10.0.0.1,10.96.0.0/28",
        exempt("10.96.0.10", Map.of("https_proxy", "proxy.test", "no_proxy", "a.test")));
    assertEquals("10.0.0.1,fd00:96::/124", exempt("fd00:96::a", Map.of("HTTPS_PROXY", "proxy.test")));
    assertEquals("10.0.0.1", exempt("", Map.of("HTTP_PROXY", "proxy.test")));
    assertEquals("unset", exempt("10.96.0.10", Map.of()));
  }
}
