package dev.keelson.orchestrator.operations.join;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.join.JoinSession;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.ServerJoinClient;
import dev.keelson.orchestrator.client.join.TokenGroups;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** The cluster's side of a {@link JoinSession}. Admits only callers with the server token's key. Thread-safe. */
final class JoinAuthenticator {
  private static final String BOOTSTRAP_USER = "system:bootstrap:";

  /** A challenge is used within milliseconds, and a server whose challenge was dropped asks for another. */
  private static final int CHALLENGES_MAX = 64;

  private static final int NONCE_LENGTH_MAX = 64;

  private final Supplier<Optional<JoinToken>> serverToken;
  private final RandomGenerator random;
  private final SequencedSet<String> challenges = new LinkedHashSet<>();

  /** {@code random} must be cryptographically secure. */
  JoinAuthenticator(Supplier<Optional<JoinToken>> serverToken, RandomGenerator random) {
    this.serverToken = serverToken;
    this.random = random;
  }

  String challenge(User user) {
    var _ = tokenOf(user);
    var challenge = JoinSession.randomHex(random);
    synchronized (challenges) {
      challenges.add(challenge);
      if (challenges.size() > CHALLENGES_MAX) {
        challenges.removeFirst();
      }
    }
    return challenge;
  }

  /** Decrypts a request, passes it to {@code handler}, and returns the encrypted response. */
  String respond(User user, JsonNode request, UnaryOperator<byte[]> handler) {
    var session = new JoinSession(tokenOf(user), request.path("challenge").asText(), request.path("nonce").asText());
    if (session.nonce().isEmpty() || session.nonce().length() > NONCE_LENGTH_MAX) {
      throw Refusals.badRequest("the join request has no valid nonce");
    }
    synchronized (challenges) {
      if (!challenges.remove(session.challenge())) {
        throw Refusals.unavailable("the challenge is unknown or was used before: join through one server's own URL");
      }
    }
    var plain = session.request().open(request.path("sealed").asText()).orElseThrow(() -> Refusals.badRequest(
        "the last part of the server token " + session.token().id() + " is wrong: copy the whole token again, or run"
            + " \"keelson token --as=server\" on a server"));
    return session.response().seal(handler.apply(plain), random);
  }

  private JoinToken tokenOf(User user) {
    if (!user.name().startsWith(BOOTSTRAP_USER)) {
      throw Refusals.badRequest("a joining server must authenticate with the server token");
    }
    var id = user.name().substring(BOOTSTRAP_USER.length());
    return serverToken.get()
        .filter(token -> token.id().equals(id) || user.isIn(TokenGroups.derivedFrom(token.id())))
        .map(token -> token.id().equals(id) ? token : token.derive(new JoinToken(id, "", Optional.empty())))
        .orElseThrow(() -> Refusals.badRequest(ServerJoinClient.nodeTokenMessage(id)));
  }
}
