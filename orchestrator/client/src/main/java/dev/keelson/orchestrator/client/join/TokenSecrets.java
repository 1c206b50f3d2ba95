package dev.keelson.orchestrator.client.join;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Times;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds, finds and deletes the Secrets of join tokens. */
public record TokenSecrets(ApiClient client) {
  static final String NAMESPACE = "kube-system";
  static final String GROUP = "system:bootstrappers:keelson:nodes";

  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String FOR_NODES = "for nodes that join";
  private static final String GROUPS = "auth-extra-groups";

  /** @param groups the {@link TokenGroups} of the token's user */
  static Secret of(JoinToken token, Optional<Instant> expiry, List<String> groups) {
    var secret = Secret.empty().setMetadata(ObjectMeta.empty().setName(name(token.id()))).setType(TYPE);
    var data = secret.editStringData();
    data.put("token-id", token.id());
    data.put("token-secret", token.secret());
    data.put("usage-bootstrap-authentication", "true");
    data.put("usage-bootstrap-signing", "true");
    data.put(GROUPS, Stream.concat(Stream.of(GROUP), groups.stream()).collect(Collectors.joining(",")));
    data.put("description", token.isForServers() ? "for servers and nodes that join" : FOR_NODES);
    expiry.ifPresent(end -> data.put("expiration", Times.seconds(end)));
    return secret;
  }

  /** Invalidates the node tokens of {@code keelson token} and {@code init}, and returns their number. */
  public int revokeNodeTokens() {
    return revoke(secret -> value(secret, "description").equals(FOR_NODES));
  }

  /** Invalidates a server token, and the expiring ones that were derived from it. */
  public void revokeServerToken(String id) {
    var _ = revoke(secret -> value(secret, "token-id").equals(id) || isIn(secret, TokenGroups.derivedFrom(id)));
  }

  private static boolean isIn(Secret secret, String group) {
    return List.of(value(secret, GROUPS).split(",")).contains(group);
  }

  /** Invalidates the tokens that were made for this node, and returns their number. */
  public int revokeTokensOf(String node) {
    return revoke(secret -> isIn(secret, TokenGroups.ofNode(node)));
  }

  private int revoke(Predicate<Secret> which) {
    var secrets = all().stream().filter(which).toList();
    secrets.forEach(secret -> client.deleteIfExists(Secret.TYPE, ObjectKey.of(secret), Deletion.defaults()));
    return secrets.size();
  }

  List<Secret> all() {
    return client.list(Secret.TYPE, new Selection(NAMESPACE, "", "type=" + TYPE));
  }

  static String value(Secret secret, String key) {
    return new String(secret.data().getOrZero(key), StandardCharsets.UTF_8);
  }

  private static String name(String id) {
    return "bootstrap-token-" + id;
  }
}
