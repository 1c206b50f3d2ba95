package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.authn.TokenIssuer;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.KeyRotation;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.util.List;
import java.util.function.Supplier;

/** The service account key, and the Secrets that hold tokens. */
record RotatedTokenKey(ApiClient client, Supplier<ClusterKeys> keys, KeyRotation files) implements RotatedKey {
  @Override
  public String command() {
    return RotationRoutes.TOKEN_KEY;
  }

  @Override
  public List<String> operatorFlags() {
    return List.of("service-account-signing-key-file", "service-account-private-key-file");
  }

  @Override
  public NodeRotation nodes() {
    return NodeRotation.TOKENS;
  }

  @Override
  public String id() {
    return NodeRotation.id(signing());
  }

  private PublicKey signing() {
    return keys.get().tokens().verifying().getFirst();
  }

  /** Replaces old tokens only once the old key is retired, because replacing a token invalidates its copies. */
  @Override
  public List<String> publish(KeyRotation.Stage stage) {
    var old = tokenSecrets(client).stream().filter(this::hasOldToken).toList();
    if (stage == KeyRotation.Stage.NONE) {
      // The controller fills in a missing token.
      old.forEach(secret -> FieldPatches.put(client, secret, "token", ""));
    }
    var names = old.stream().map(ObjectKey::of).map(key -> key.namespace() + "/" + key.name()).toList();
    return old.isEmpty() ? List.of() : List.of((stage == KeyRotation.Stage.NONE ? "Replaced" : "--finish will replace")
        + " the token in " + RotationProgress.listNames("Secret", names) + "; copies of it then stop working.");
  }

  private boolean hasOldToken(Secret secret) {
    var token = new String(secret.data().getOrZero("token"), StandardCharsets.UTF_8);
    return !token.isEmpty() && !TokenIssuer.isSignedBy(token, signing());
  }

  static List<Secret> tokenSecrets(ApiClient client) {
    return client.list(Secret.TYPE, Selection.ofFields("type=kubernetes.io/service-account-token"));
  }
}
