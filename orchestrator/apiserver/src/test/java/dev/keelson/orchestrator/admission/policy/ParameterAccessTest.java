package dev.keelson.orchestrator.admission.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamKind;
import dev.keelson.orchestrator.types.admissionregistration.v1.ParamRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ParameterAccessTest {
  private static final String GROUP = "admissionregistration.k8s.io";
  private static final String POLICY =
      "{'metadata':{'name':'p'},'spec':{'paramKind':{'apiVersion':'v1','kind':'Secret'}}}";
  private static final String BINDING =
      "{'metadata':{'name':'b'},'spec':{'policyName':'p','paramRef':{'namespace':'n','name':'s'}}}";

  private final FakeLookup lookup = new FakeLookup().with("", "nodes", "{'metadata':{'name':'s'}}");
  private final Checker denying = new ParameterAccess(lookup, (_, _, _, _, _, _) -> false);

  private void assertNeeds(String permission, Review review) {
    assertEquals(Reason.INVALID, assertThrows(Refusal.class, () -> denying.check(review)).reason());
    new ParameterAccess(lookup, (_, verb, group, resource, namespace, name) ->
        String.join("|", verb, group, resource, namespace, name).equals(permission)).check(review);
  }

  @ParameterizedTest
  @ValueSource(strings = {"validating", "mutating"})
  void a_policy_needs_the_permission_for_all_objects_of_its_kind(String type) {
    var policies = Reviews.of(GROUP + "/v1", type + "admissionpolicies");
    assertNeeds("get||secrets||", policies.create(POLICY));
    assertNeeds("get||secrets||", policies.update(POLICY.replace("Secret", "ConfigMap"), POLICY));
    denying.check(policies.update(POLICY, POLICY));
    denying.check(policies.delete(POLICY));
  }

  @ParameterizedTest
  @ValueSource(strings = {"validating", "mutating"})
  void a_binding_needs_the_permission_for_its_reference(String type) {
    var bindings = Reviews.of(GROUP + "/v1", type + "admissionpolicybindings");
    assertNeeds("get|*|*|n|s", bindings.create(BINDING));
    lookup.with(GROUP, type + "admissionpolicies", POLICY);
    assertNeeds("get||secrets|n|s", bindings.update(BINDING.replace("'p'", "'other'"), BINDING));
    assertNeeds("list||secrets|n|", bindings.update(BINDING, BINDING.replace("'name':'s'", "'selector':{}")));
    denying.check(bindings.update(BINDING, BINDING));
    lookup.with(GROUP, type + "admissionpolicies", POLICY.replace("Secret", "Node"));
    assertNeeds("get||nodes||s", bindings.create(BINDING));
  }

  @Test
  void a_selector_finds_cluster_scoped_parameters_for_a_write_in_a_namespace() {
    assertEquals(1, new ParameterResolver(lookup)
        .resolve(ParamKind.of(Yaml.node("{apiVersion: v1, kind: Node}")), ParamRef.of(Yaml.node("{selector: {}}")), "n")
        .found().size());
  }
}
