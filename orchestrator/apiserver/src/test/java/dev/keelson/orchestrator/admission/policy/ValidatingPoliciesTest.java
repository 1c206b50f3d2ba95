package dev.keelson.orchestrator.admission.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.admissionregistration.v1.ExpressionWarning;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.view.ListView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValidatingPoliciesTest {
  private static final String POLICY = """
      metadata: {name: p}
      spec:
        failurePolicy: Fail
        paramKind: {apiVersion: v1, kind: ConfigMap}
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
        matchConditions: [{name: a, expression: "request.name != 'free'"}]
        variables:
        - {name: size, expression: size(object.data)}
        - {name: twice, expression: variables.size * 2}
        - {name: broken, expression: object.nothing.there}
        validations:
        - {expression: "variables.twice <= int(params.data.most)", message: too many}
        - {expression: "!('x' in object.data)", messageExpression: "'x is ' + object.data.x", reason: Forbidden}
        - {expression: "'y' in object.data ? variables.broken : true"}
      """;

  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);

  private final FakeLookup lookup = new FakeLookup()
      .with("", "namespaces", "{'metadata':{'name':'n','labels':{'checked':'yes'}}}")
      .with("", "configmaps", "{'metadata':{'namespace':'n','name':'limits'},'data':{'most':'4'}}");
  private final ValidatingPolicies policies = new ValidatingPolicies(lookup, _ -> Decision.noOpinion());
  private final Reviews maps = Reviews.of("v1", "configmaps");

  private void bind(String more) {
    policies.put(ValidatingAdmissionPolicy.of(Yaml.object(POLICY)));
    policies.bind(ValidatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: b}, spec: {policyName: p, paramRef: {name: limits,"
        + " parameterNotFoundAction: Deny}, " + more + "}}")));
  }

  private static ObjectNode saying(String policy, String expression) {
    var whole = Yaml.object(policy);
    whole.withObjectProperty("spec").putArray("validations").addObject().put("expression", expression)
        .put("message", "no");
    return whole;
  }

  private String refusal(String name, String data) {
    return refusal(policies, name, data);
  }

  private String refusal(ValidatingPolicies policies, String name, String data) {
    try {
      policies.check(maps.create("{'metadata':{'namespace':'n','name':'" + name + "'},'data':" + data + "}"));
      return "";
    } catch (Refusal refusal) {
      return refusal.code() + " " + refusal.text().replaceFirst(".*denied request: ", "");
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a    | {'a':'b'}                 | ``
      a    | {'a':'b','b':'c','c':'d'} | 422 too many
      a    | {'x':'b'}                 | 403 x is b
      free | {'x':'b'}                 | ``
      a    | {'y':'b'}                 | 422 expression ''y' in object.data ? variables.broken : true' resulted in \
      error: evaluation error at <input>:19: evaluation error at <input>:14: key 'nothing' is not present in map.
      """)
  void what_does_not_hold_is_refused(String name, String data, String refusal) {
    bind("validationActions: [Deny]");
    assertEquals(refusal, refusal(name, data));
  }

  @Test
  void a_refusal_names_policy_and_binding() {
    bind("validationActions: [Deny]");
    var refusal = assertThrows(Refusal.class, () -> policies.check(
        maps.create("{'metadata':{'namespace':'n','name':'a'},'data':{'x':'1'}}")));
    assertEquals(Reason.FORBIDDEN, refusal.reason());
    assertEquals("configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: x is 1",
        refusal.text());
  }

  @Test
  void a_binding_says_for_whom_and_how_strictly() {
    bind("validationActions: [Warn]");
    assertEquals("", refusal("a", "{'x':'b'}"), "a warning is no refusal");
    bind("validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {checked: no-more}}}");
    assertEquals("", refusal("a", "{'x':'b'}"), "another namespace is meant");
    bind("validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {checked: 'yes'}}}");
    assertEquals("403 x is b", refusal("a", "{'x':'b'}"));
    policies.unbind(ValidatingAdmissionPolicyBinding.of(Yaml.object("{metadata: {name: b}}")));
    assertEquals("", refusal("a", "{'x':'b'}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      authorizer.group('').resource('configmaps').namespace('n').name('a').check('get').allowed()          | ``
      authorizer.requestResource.check('use').allowed()                                                    | ``
      authorizer.requestResource.check('own').allowed()                                                    | 422 no
      authorizer.serviceAccount('n', 'robot').group('').resource('configmaps').check('get').allowed()      | 422 no
      authorizer.path('/healthz').check('get').reason() == 'because'                                       | ``
      authorizer.requestResource.check('use').errored()                                                    | 422 no
      authorizer.requestResource.check('fail').errored()                                                   | ``
      authorizer.requestResource.check('fail').error() == 'webhook down'                                   | ``
      """)
  void expressions_may_ask_the_authorizers(String expression, String refusal) {
    var asked = new ValidatingPolicies(lookup, desired -> desired.verb().equals("fail")
        ? Decision.noOpinion().withError("webhook down") : desired.user().name().startsWith("system:serviceaccount:")
        || desired.verb().equals("own") || (desired.isResource() && !desired.name().equals("a"))
        ? Decision.noOpinion() : Decision.allow("because"));
    var policy = saying("{metadata: {name: q}, spec: {}}", expression);
    asked.put(ValidatingAdmissionPolicy.of(policy));
    asked.bind(ValidatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: b}, spec: {policyName: q, validationActions: [Deny]}}")));
    assertEquals(refusal, refusal(asked, "a", "{}"));
    assertEquals(List.of(), PolicyExpressions.errors(ValidatingAdmissionPolicy.of(
        policy), ValidatingAdmissionPolicy.ABSENT, Release.V1_32));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      object.spec.replicas > 1     | ``
      object.spec.replica > 1      | apps/v1, Kind=Deployment: ERROR: <input>:1:12: undefined field 'replica'
      variables.wanted == 'a'      | apps/v1, Kind=Deployment: ERROR: <input>:1:18: found no matching overload for \
      '_==_' applied to '(int, string)'
      object.metadata.labels.a == params.data.b | ``
      """)
  void what_does_not_fit_a_kind_is_warned_of(String expression, String warning) {
    var policy = saying("""
        spec:
          paramKind: {apiVersion: v1, kind: ConfigMap}
          matchConstraints:
            resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]
          variables: [{name: wanted, expression: object.spec.replicas}]
        """, expression);
    var warnings = ListView.write(
        new TypeCheck(() -> REGISTRY).warnings(ValidatingAdmissionPolicy.of(policy)), ExpressionWarning.VALUES);
    assertEquals(warning, warnings.path(0).path("warning").asText().lines().findFirst().orElse(""));
    assertEquals(warning.isEmpty() ? "" : "spec.validations[0].expression", warnings.path(0).path("fieldRef").asText());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      request.nme == 'a'        | compilation failed: ERROR: <input>:1:8: undefined field 'nme'
      params.a == 'a'           | compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' \
      (in container '')
      request.name              | must evaluate to bool but got string
      """)
  void expressions_are_checked_when_they_are_written(String expression, String error) {
    var policy = saying("{spec: {}}", expression);
    assertEquals("spec.validations[0].expression: Invalid value: \"" + expression + "\": " + error,
        PolicyExpressions.errors(ValidatingAdmissionPolicy.of(
            policy), ValidatingAdmissionPolicy.ABSENT, Release.V1_32).getFirst().text()
            .lines().findFirst().orElse(""));
  }

  @Test
  void parameters_that_are_not_there_are_an_error_or_none() {
    policies.put(ValidatingAdmissionPolicy.of(Yaml.object(POLICY)));
    var binding = "{metadata: {name: b}, spec: {policyName: p, validationActions: [Deny], paramRef: {name: none,"
        + " parameterNotFoundAction: %s}}}";
    policies.bind(ValidatingAdmissionPolicyBinding.of(Yaml.object(binding.formatted("Deny"))));
    assertTrue(refusal("a", "{'a':'b'}").contains("no params found"));
    policies.bind(ValidatingAdmissionPolicyBinding.of(Yaml.object(binding.formatted("Allow"))));
    assertEquals("", refusal("a", "{'x':'b'}"));
  }

  private void guardAll(String expression) {
    policies.put(ValidatingAdmissionPolicy.of(
        saying("{metadata: {name: all}, spec: {matchConstraints: {resourceRules: [{apiGroups: ['*'],"
        + " apiVersions: ['*'], operations: ['*'], resources: ['*']}]}}}", expression)));
    policies.bind(ValidatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: b}, spec: {policyName: all, validationActions: [Deny]}}")));
  }

  @Test
  void options_of_the_request_can_be_read() {
    guardAll("request.options.kind == 'CreateOptions' && !has(request.options.fieldManager)");
    assertEquals("", refusal("a", "{}"));
  }

  @Test
  void configurations_of_webhooks_can_be_guarded_and_policies_cannot() {
    guardAll("false");
    var version = "admissionregistration.k8s.io/v1";
    var object = "{'metadata':{'name':'a'}}";
    assertThrows(Refusal.class,
        () -> policies.check(Reviews.of(version, "mutatingwebhookconfigurations").create(object)));
    policies.check(Reviews.of(version, "validatingadmissionpolicybindings").delete(object));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ConfigMap | name: none, namespace: other, parameterNotFoundAction: Deny | no params found
      ConfigMap | selector: {}, parameterNotFoundAction: Allow                | set paramRef.namespace
      Unknown   | name: limits, parameterNotFoundAction: Allow                | is unknown
      """)
  void the_failure_policy_decides_about_unusable_parameters(String kind, String reference, String error) {
    var policy = POLICY.replace("ConfigMap", kind).replace("configmaps", "nodes");
    var node = Reviews.of("v1", "nodes").create("{'metadata':{'name':'a'}}");
    policies.bind(ValidatingAdmissionPolicyBinding.of(Yaml.object(
        "{metadata: {name: b}, spec: {policyName: p, validationActions: [Deny], paramRef: {" + reference + "}}}")));
    policies.put(ValidatingAdmissionPolicy.of(Yaml.object(policy)));
    assertTrue(assertThrows(Refusal.class, () -> policies.check(node)).text().contains(error));
    policies.put(ValidatingAdmissionPolicy.of(Yaml.object(policy.replace("Fail", "Ignore"))));
    policies.check(node);
  }

  @Test
  void the_stored_labels_of_a_namespace_select_writes_to_its_status() {
    policies.put(ValidatingAdmissionPolicy.of(saying(
        "{metadata: {name: p}, spec: {matchConstraints: {namespaceSelector: {matchLabels: {a: b}}}}}", "false")));
    policies.bind(ValidatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: b}, spec: {policyName: p, validationActions: [Deny]}}")));
    var labelled = "{'metadata':{'name':'n','labels':{'a':'b'}}}";
    var bare = "{'metadata':{'name':'n'}}";
    assertThrows(Refusal.class, () -> policies.check(Reviews.of("v1", "namespaces/status").update(labelled, bare)));
    policies.check(Reviews.of("v1", "namespaces").update(labelled, bare));
  }
}
