package dev.keelson.orchestrator.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.request.RequestInfo.Target;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which paths lead to a resource (as kube-apiserver installs them). */
final class EndpointsTest {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);

  @ParameterizedTest
  @CsvSource({
      "v1, '', nodes, n, true",
      "v1, team, nodes, n, false",
      "v1, team, nodes, team, false",
      "v1, team, persistentvolumes, '', false",
      "rbac.authorization.k8s.io/v1, team, clusterrolebindings, '', false",
      "v1, team, namespaces, team, true",
      "v1, team, namespaces, kube-system, false",
      "v1, team, namespaces, '', false",
      "v1, team, pods, p, true",
      "v1, '', pods, '', true",
      "v1, '', pods, p, false",
  })
  void a_namespace_leads_to_what_is_in_it_and_to_itself(
      String version, String namespace, String plural, String name, boolean leads) {
    var resource = REGISTRY.find(GroupVersion.of(version), plural).orElseThrow();
    var target = new Target(resource.version(), namespace, plural, name, "", "");
    assertEquals(leads, Endpoints.isInScope(resource, target));
  }
}
