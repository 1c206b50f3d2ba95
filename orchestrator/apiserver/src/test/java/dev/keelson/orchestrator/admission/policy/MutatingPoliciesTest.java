package dev.keelson.orchestrator.admission.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.admission.match.PatchedObjects;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicyBinding;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MutatingPoliciesTest {
  private static final String POD =
      "{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'n','name':'a'},'spec':{'containers':[{'name':'c'}]}}";
  private static final String SET = "Object{metadata: Object.metadata{labels: {'%s': '%s'}}}";
  private static final String COPY = "Object{metadata: Object.metadata{labels: {'%s':"
      + " object.metadata.?labels[?'%s'].orValue('none')}}}";

  private final BoundMutations bound = new BoundMutations();
  private final MutatingPolicies policies = new MutatingPolicies(bound,
      new FakeLookup().with("", "namespaces", "{'metadata':{'name':'n'}}")
          .with("", "configmaps", "{'metadata':{'namespace':'n','name':'settings'},'data':{'image':'proxy'}}"),
      _ -> Decision.noOpinion(), new PatchedObjects(Schema.load(), (_, _) -> { }));

  private static ObjectNode policy(String name, String more, String... expressions) {
    var policy = Yaml.object("{metadata: {name: " + name + "}, spec: {matchConstraints: {resourceRules:"
        + " [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}, " + more + "}}");
    for (var expression : expressions) {
      boolean json = expression.startsWith("[");
      policy.withObjectProperty("spec").withArrayProperty("mutations").addObject()
          .put("patchType", json ? "JSONPatch" : "ApplyConfiguration")
          .putObject(json ? "jsonPatch" : "applyConfiguration").put("expression", expression);
    }
    return policy;
  }

  private static List<String> errors(ObjectNode policy) {
    return PolicyExpressions.mutatingErrors(MutatingAdmissionPolicy.of(
        policy), MutatingAdmissionPolicy.ABSENT, Release.LATEST).stream()
        .map(FieldError::text).toList();
  }

  private void bind(String name, String more, String... expressions) {
    var policy = policy(name, more, expressions);
    assertEquals(List.of(), errors(policy));
    bound.put(MutatingAdmissionPolicy.of(policy));
    bound.bind(MutatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: %s}, spec: {policyName: %s, paramRef: {name: settings}}}"
        .formatted(name, name))));
  }

  private ObjectNode admitted(Mutator... later) {
    var review = Reviews.of("v1", "pods").create(POD);
    new Admission(Stream.concat(Stream.of(policies), Stream.of(later)).toList(), List.of()).mutate(review);
    return review.object().orElseThrow();
  }

  @Test
  void an_apply_configuration_is_merged_by_the_keys_of_lists() {
    bind("p", "paramKind: {apiVersion: v1, kind: ConfigMap}, variables: [{name: image, expression: params.data.image}]",
        "Object{spec: Object.spec{containers: [Object.spec.containers{name: 'side', image: variables.image}]}}",
        "Object{spec: Object.spec{priority: size(object.spec.containers)}}");
    var spec = admitted().path("spec");
    assertEquals(List.of("c", "side"), spec.findValuesAsText("name").stream().sorted().toList());
    assertEquals("proxy", spec.findPath("image").asText());
    assertEquals(2, spec.path("priority").asInt());
  }

  @Test
  void a_json_patch_applies_unless_its_test_fails() {
    bind("p", "", "[JSONPatch{op: 'add', path: '/metadata/labels', value: {}},"
        + " JSONPatch{op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey('a/b'), value: 'c'}]",
        "[JSONPatch{op: 'remove', path: '/metadata/labels'}, JSONPatch{op: 'test', path: '/kind', value: 'Node'}]");
    bind("q", "matchConditions: [{name: a, expression: '!has(object.metadata.labels)'}]", COPY.formatted("q", "x"));
    assertEquals(Yaml.node("{a/b: c}"), admitted().path("metadata").path("labels"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      Object{spec: Object.spec{tolerations: [{'key': 'a'}]}}     | arrays, maps or structs: .spec.tolerations
      Object{spec: Object.status{}}                              | unexpected type name "Object.status"
      Object{spec: Object.spec{nothing: 1}}                      | field not declared in schema
      Object{spec: object.nothing}                               | resulted in error
      [JSONPatch{op: 'remove', path: '/spec/nothing'}]           | JSON Patch: operation "remove" at "/spec/nothing"
      [JSONPatch{op: 'drop', path: '/spec'}]                     | operation "drop" at "/spec" is invalid
      [JSONPatch{op: 'add', path: '/spec/nothing', value: 1}]    | unknown field "spec.nothing"
      [JSONPatch{op: 'add', path: '/spec/priority', value: 'x'}] | cannot unmarshal
      [JSONPatch{op: 'add', path: '/kind', value: 'Node'}]       | may not change apiVersion or kind
      """)
  void a_failure_follows_the_failure_policy(String expression, String message) {
    bind("p", "failurePolicy: Fail", expression);
    var text = assertThrows(Refusal.class, this::admitted).text();
    assertTrue(text.startsWith("policy 'p' with binding 'p' denied request: ") && text.contains(message), text);
    bind("p", "failurePolicy: Ignore", expression, COPY.formatted("after", "x"));
    assertEquals(Yaml.node("{after: none}"), admitted().path("metadata").path("labels"));
  }

  @Test
  void only_a_policy_that_asks_for_it_sees_later_changes() {
    bind("a", "reinvocationPolicy: IfNeeded", COPY.formatted("a", "late"));
    bind("b", "reinvocationPolicy: Never", COPY.formatted("b", "late"));
    var pod = admitted(review ->
        Metadata.of(review.object().orElseThrow()).withObjectProperty("labels").put("late", "seen"));
    assertEquals(Yaml.node("{a: seen, b: none, late: seen}"), pod.path("metadata").path("labels"));
  }

  @Test
  void a_policy_that_asks_for_it_sees_its_own_changes_once() {
    bind("p", "reinvocationPolicy: IfNeeded",
        COPY.formatted("c", "b"), COPY.formatted("b", "a"), SET.formatted("a", "set"));
    assertEquals(Yaml.node("{a: set, b: set, c: none}"), admitted().path("metadata").path("labels"));
  }

  @Test
  void selectors_see_the_object_as_it_was_at_the_start_of_the_second_pass() {
    bind("a", "reinvocationPolicy: IfNeeded", COPY.formatted("a", "late"));
    bind("b", "reinvocationPolicy: IfNeeded", COPY.formatted("b", "late"));
    bound.bind(MutatingAdmissionPolicyBinding.of(
        Yaml.object("{metadata: {name: b}, spec: {policyName: b, matchResources: {objectSelector:"
        + " {matchExpressions: [{key: a, operator: NotIn, values: [seen]}]}}}}")));
    bind("c", "reinvocationPolicy: Never", SET.formatted("late", "seen"));
    assertEquals(Yaml.node("{a: seen, b: seen, late: seen}"), admitted().path("metadata").path("labels"));
  }

  @Test
  void a_policy_that_was_skipped_takes_no_part_in_the_second_pass() {
    bind("a", "reinvocationPolicy: IfNeeded, matchConditions: [{name: a, expression: 'has(object.metadata.labels)'}]",
        SET.formatted("a", "set"));
    bind("b", "reinvocationPolicy: Never", SET.formatted("b", "set"));
    assertEquals(Yaml.node("{b: set}"), admitted().path("metadata").path("labels"));
  }

  @Test
  void a_mutation_that_changes_nothing_starts_the_second_pass() {
    bind("p", "reinvocationPolicy: Never", SET.formatted("a", "set"));
    var review = Reviews.of("v1", "pods").create(POD);
    policies.mutate(review);
    assertTrue(policies.firstPass(review).reinvokes());
  }

  @Test
  void expressions_must_have_the_type_of_their_patch() {
    var errors = errors(policy("p", "", "object", "[1]", "[JSONPatch{path: 1}]"));
    assertEquals(3, errors.size());
    assertTrue(errors.get(0).endsWith("must evaluate to Object but got dyn"), errors.get(0));
    assertTrue(errors.get(1).endsWith("must evaluate to list(JSONPatch) but got list(int)"), errors.get(1));
  }
}
