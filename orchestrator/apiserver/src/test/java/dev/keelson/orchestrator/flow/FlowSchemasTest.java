package dev.keelson.orchestrator.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.request.RequestInfo.Target;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlowSchemasTest {
  private final FlowSchemas schemas = new FlowSchemas();

  FlowSchemasTest() {
    put("all", 900, "[{kind: Group, group: {name: '*'}}]",
        "resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*']}],"
            + " nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]");
    put("leases", 100, "[{kind: ServiceAccount, serviceAccount: {namespace: kube-system, name: '*'}},"
            + " {kind: User, user: {name: scheduler}}]",
        "resourceRules: [{verbs: [get], apiGroups: [coordination.k8s.io], resources: [leases], namespaces: [a]}]");
    put("probes", 2, "[{kind: Group, group: {name: everybody}}]",
        "nonResourceRules: [{verbs: [get], nonResourceURLs: [/livez, /readyz/*]}]");
    schemas.putLevel(PriorityLevelConfiguration.of(Yaml.object("{metadata: {name: level, uid: l1}}")));
  }

  private void put(String name, int precedence, String subjects, String rules) {
    schemas.put(FlowSchema.of(
        Yaml.object("{metadata: {name: " + name + ", uid: " + name + "}, spec: {matchingPrecedence: "
        + precedence + ", priorityLevelConfiguration: {name: level}, rules: [{subjects: " + subjects + ", " + rules
        + "}]}}")));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      system:serviceaccount:kube-system:x, get,  a, leases
      system:serviceaccount:kube-system:x, list, a, all
      system:serviceaccount:kube-system:x, get,  b, all
      system:serviceaccount:default:x,     get,  a, all
      scheduler,                           get,  a, leases
      somebody,                            get,  a, all
      """)
  void the_lowest_precedence_that_takes_a_request_wins(String user, String verb, String namespace, String schema) {
    var target = new Target(new GroupVersion("coordination.k8s.io", "v1"), namespace, "leases", "l", "", "");
    assertEquals(new Flow(schema, "level", "", schema, "l1"),
        schemas.classify(user(user), new RequestInfo(verb, "/apis", Optional.of(target))));
  }

  @ParameterizedTest
  @CsvSource({"/livez, probes", "/readyz/ping, probes", "/readyz, all", "/metrics, all"})
  void other_paths_have_rules_of_their_own(String path, String schema) {
    assertEquals(schema, schemas.classify(user("u"), new RequestInfo("get", path, Optional.empty())).schema());
  }

  @Test
  void a_schema_without_its_level_is_skipped() {
    var request = new RequestInfo("get", "/livez", Optional.empty());
    schemas.removeLevel(PriorityLevelConfiguration.of(Yaml.object("{metadata: {name: level}}")));
    assertEquals("catch-all", schemas.classify(user("u"), request).level());
  }

  @ParameterizedTest
  @CsvSource({"ByUser, u", "ByNamespace, shop"})
  void flows_are_distinguished_as_the_schema_says(String method, String distinguisher) {
    schemas.put(FlowSchema.of(
        Yaml.object("{metadata: {name: s}, spec: {matchingPrecedence: 3, distinguisherMethod: {type: " + method
        + "}, priorityLevelConfiguration: {name: level}, rules: [{subjects: [{kind: User, user: {name: u}}],"
        + " resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*']}]}]}}")));
    var target = new Target(new GroupVersion("", "v1"), "shop", "pods", "", "", "");
    assertEquals(distinguisher,
        schemas.classify(user("u"), new RequestInfo("list", "/api", Optional.of(target))).distinguisher());
  }

  @Test
  void the_schema_exempt_goes_first_and_outlives_its_object() {
    var everything = "nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]";
    put("exempt", 1, "[{kind: User, user: {name: admin}}]", everything);
    put("a-trap", 1, "[{kind: User, user: {name: admin}}]", everything);
    schemas.remove(FlowSchema.of(Yaml.object("{metadata: {name: exempt}}")));
    assertEquals("exempt", schemas.classify(user("admin"), new RequestInfo("get", "/", Optional.empty())).schema());
  }

  private static User user(String name) {
    return new User(name, "", List.of("everybody"), Map.of());
  }
}
