package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.join.JoinSession;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.TokenGroups;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinAuthenticatorTest {
  private final SecureRandom random = new SecureRandom();
  private final JoinToken token = JoinToken.forServers(random);
  private final User user = userOf(token.id());
  private final JoinAuthenticator gate = new JoinAuthenticator(() -> Optional.of(token), random);

  private static User userOf(String id, String... groups) {
    return new User("system:bootstrap:" + id, "", List.of(groups), Map.of());
  }

  private JoinSession session(JoinToken known) {
    return new JoinSession(known, gate.challenge(user), JoinSession.randomHex(random));
  }

  private ObjectNode request(JoinSession session) {
    return JsonNodeFactory.instance.objectNode().put("challenge", session.challenge()).put("nonce", session.nonce())
        .put("sealed", session.request().seal(new byte[] {1}, random));
  }

  private void assertRefused(String part, User as, ObjectNode request) {
    var text = assertThrows(Refusal.class, () -> gate.respond(as, request, _ -> fail("it was let through"))).text();
    assertTrue(text.contains(part), text);
  }

  @Test
  void only_the_session_of_a_request_opens_its_response() {
    var session = session(token);
    var sealed = gate.respond(user, request(session), plain -> new byte[] {plain[0], 2});
    assertArrayEquals(new byte[] {1, 2}, session.response().open(sealed).orElseThrow());
    assertTrue(session.request().open(sealed).isEmpty());
    assertTrue(new JoinSession(token, session.challenge(), "other").response().open(sealed).isEmpty());
  }

  @Test
  void a_request_is_accepted_once() {
    var request = request(session(token));
    gate.respond(user, request, plain -> plain);
    assertRefused("used before", user, request);
    assertRefused("is wrong", user, request.put("challenge", gate.challenge(user)));
  }

  @Test
  void a_wrong_key_and_a_damaged_request_are_refused() {
    var wrong = new JoinToken(token.id(), token.secret(), Optional.of("x".repeat(32)));
    assertRefused("last part of the server token", user, request(session(wrong)));
    for (var sealed : List.of("", "not base64", "AAAA")) {
      assertRefused("is wrong", user, request(session(token)).put("sealed", sealed));
    }
    assertRefused("nonce", user, request(session(token)).put("nonce", ""));
  }

  @Test
  void a_node_token_and_other_users_are_refused() {
    assertRefused("is a node token", userOf("abcdef"), request(session(token)));
    assertRefused("must authenticate", User.SERVER, request(session(token)));
    assertThrows(Refusal.class, () -> gate.challenge(userOf("abcdef")));
  }

  @Test
  void a_derived_token_works_only_under_its_own_id_and_while_its_parent_does() {
    var derived = token.derive(JoinToken.forNodes(random));
    var group = TokenGroups.derivedFrom(token.id());
    assertEquals(Optional.of(derived), JoinToken.parse(derived.text()));
    var session = session(derived);
    var sealed = gate.respond(userOf(derived.id(), group), request(session), plain -> plain);
    assertTrue(session.response().open(sealed).isPresent());

    var borrowed = new JoinToken("abcdef", derived.secret(), derived.key());
    assertRefused("is wrong", userOf("abcdef", group), request(session(borrowed)));
    var orphaned = userOf(derived.id(), TokenGroups.derivedFrom("former"));
    assertRefused("is a node token", orphaned, request(session(derived)));
  }

  @Test
  void unused_challenges_are_forgotten() {
    var old = request(session(token));
    IntStream.range(0, 100).forEach(_ -> gate.challenge(user));
    assertRefused("challenge is unknown", user, old);
  }
}
