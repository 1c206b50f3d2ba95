package dev.keelson.orchestrator.controller.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.orchestrator.controller.account.TokenSecretPlan.Step;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenSecretPlanTest {
  private static final ServiceAccount ACCOUNT =
      ServiceAccount.of(Yaml.object("metadata: {name: robot, namespace: n, uid: u1}"));

  private static Secret secret(String more) {
    return Secret.of(Yaml.object("""
        metadata: {name: s, namespace: n, annotations: {kubernetes.io/service-account.name: robot%s}}
        type: kubernetes.io/service-account-token
        """.formatted(more)));
  }

  private static Step step(Secret secret, Optional<ServiceAccount> account) {
    return TokenSecretPlan.step(secret, account, "CA", () -> "token");
  }

  @Test
  void an_empty_secret_is_filled_and_then_left_alone() {
    var filled = assertInstanceOf(Step.Write.class, step(secret(""), Optional.of(ACCOUNT))).secret();
    assertEquals("{\"ca.crt\":\"Q0E=\",\"namespace\":\"bg==\",\"token\":\"dG9rZW4=\"}",
        filled.json().path("data").toString());
    assertEquals("u1",
        filled.json().path("metadata").path("annotations").path(TokenSecretPlan.ACCOUNT_UID).asText());
    assertEquals(new Step.Nothing(), step(filled, Optional.of(ACCOUNT)));
  }

  @Test
  void a_token_is_kept_when_the_authority_changes() {
    var filled = assertInstanceOf(Step.Write.class, step(secret(""), Optional.of(ACCOUNT))).secret();
    var again = TokenSecretPlan.step(filled, Optional.of(ACCOUNT), "NEW", () -> "other");
    var data = assertInstanceOf(Step.Write.class, again).secret().json().path("data");
    assertEquals("TkVX dG9rZW4=", data.path("ca.crt").asText() + " " + data.path("token").asText());
  }

  @Test
  void a_secret_goes_with_its_account() {
    assertEquals(new Step.Delete(), step(secret(""), Optional.empty()));
    assertEquals(new Step.Delete(),
        step(secret(", kubernetes.io/service-account.uid: older"), Optional.of(ACCOUNT)));
  }

  @Test
  void other_secrets_are_none_of_ours() {
    assertFalse(TokenSecretPlan.isToken(Secret.of(Yaml.object("type: Opaque"))));
    assertFalse(TokenSecretPlan.isToken(Secret.of(Yaml.object("type: kubernetes.io/service-account-token"))));
  }
}
