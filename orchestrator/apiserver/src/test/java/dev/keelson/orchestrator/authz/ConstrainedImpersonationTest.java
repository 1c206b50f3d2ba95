package dev.keelson.orchestrator.authz;

import static dev.keelson.orchestrator.authz.Policies.attributes;
import static dev.keelson.orchestrator.authz.Policies.index;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.authn.Impersonation;
import dev.keelson.orchestrator.authn.ServiceAccountTokens;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConstrainedImpersonationTest {
  private static final User ACTOR = new User("system:serviceaccount:tools:agent", "", List.of(),
      Map.of(ServiceAccountTokens.NODE_NAME, List.of("north")));

  private final ConstrainedImpersonation impersonation =
      new ConstrainedImpersonation(new Access(new RbacAuthorizer(index("""
          clusterrole actor
            impersonate:user-info authentication.k8s.io: users | jane
            impersonate:user-info authentication.k8s.io: groups | dev system:masters
            impersonate:serviceaccount authentication.k8s.io: serviceaccounts | builder
            impersonate:associated-node authentication.k8s.io: nodes
            impersonate:arbitrary-node authentication.k8s.io: nodes | west
            impersonate-on:user-info:list,impersonate-on:associated-node:list core: pods
            impersonate-on:serviceaccount:get,impersonate-on:arbitrary-node:get core: pods
          clusterrolebinding actor actor account:tools/agent
          """))));

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      jane | dev | list pods a/ | impersonate:user-info dev
      jane | dev | list secrets a/ | refused
      jane | dev | get pods a/p | refused
      jane | ops | list pods a/ | refused
      jane | system:masters | list pods a/ | refused
      joe | | list pods a/ | refused
      system:serviceaccount:a:builder | | get pods a/p | impersonate:serviceaccount system:serviceaccounts
      system:serviceaccount:a:builder | dev | get pods a/p | refused
      system:serviceaccount:a:other | | get pods a/p | refused
      system:node:north | | list pods a/ | impersonate:associated-node system:nodes
      system:node:north | dev | list pods a/ | refused
      system:node:south | | list pods a/ | refused
      system:node:west | | get pods a/p | impersonate:arbitrary-node system:nodes
      system:node:west | | list pods a/ | refused
      """)
  void identity_and_request_must_both_be_allowed(String name, String group, String request, String outcome) {
    var wanted = new Impersonation(name, "", group == null ? List.of() : List.of(group), Map.of());
    assertEquals(outcome, impersonation.grant(attributes(ACTOR, request), wanted)
        .map(granted -> granted.constraint() + " " + granted.user().groups().getFirst()).orElse("refused"));
  }
}
