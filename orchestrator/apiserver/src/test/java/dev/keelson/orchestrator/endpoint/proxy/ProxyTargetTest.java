package dev.keelson.orchestrator.endpoint.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxyTargetTest {
  @ParameterizedTest
  @CsvSource({
      "/api/v1/namespaces/hub/services/proxy-public:http/proxy/login?next=/, true, /login?next=/",
      "/api/v1/namespaces/proxy/pods/a/proxy, true, /",
      "/api/v1/namespaces/pods/pods/a/proxy?x=1, true, /?x=1",
      "/api/v1/nodes/proxy-1/proxy/stats/proxy, false, /stats/proxy",
      "/api/v1/proxy/namespaces/default/pods/web-1:8080/a/b?c=/, true, /a/b?c=/",
      "/api/v1/proxy/namespaces/default/services/web?x=1, true, /?x=1",
      "/api/v1/proxy/nodes/n/, false, /",
  })
  void what_follows_the_subresource_goes_to_the_backend(String target, boolean namespaced, String rest) {
    assertEquals(rest, ProxyTarget.of(target, namespaced));
  }
}
