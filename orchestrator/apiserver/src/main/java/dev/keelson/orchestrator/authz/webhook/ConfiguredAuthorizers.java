package dev.keelson.orchestrator.authz.webhook;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.AuthorizerChain;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.MastersAuthorizer;
import dev.keelson.orchestrator.authz.UserRules;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The chain of authorizers. Thread-safe: its webhooks and its order can be replaced while it is in use. */
public final class ConfiguredAuthorizers implements Authorizer {
  private final Map<String, Authorizer> builtIn;
  private final InstantSource clock;
  private final AuthorizationMetrics metrics = new AuthorizationMetrics();
  private volatile Authorizer chain = new MastersAuthorizer();

  /**
   * Allows only system:masters until it is configured.
   *
   * @param builtIn the authorizers other than webhooks, by type
   */
  public ConfiguredAuthorizers(Map<String, Authorizer> builtIn, InstantSource clock) {
    this.builtIn = Map.copyOf(builtIn);
    this.clock = clock;
  }

  /** Fails if the entries do not have exactly the built-in types, whose indexes are created at the start. */
  public void configure(List<AuthorizerEntry> entries) throws IOException {
    if (!entries.stream().filter(entry -> entry.webhook().isEmpty()).map(AuthorizerEntry::type)
        .collect(Collectors.toSet()).equals(builtIn.keySet())) {
      throw new IOException("only authorizers of the type Webhook can be added or removed without a restart");
    }
    var all = new ArrayList<Authorizer>(List.of(new MastersAuthorizer()));
    for (var entry : entries) {
      all.add(new Counted(entry, metrics, entry.webhook().isEmpty() ? requireNonNull(builtIn.get(entry.type()))
          : new WebhookAuthorizer(entry.name(), entry.webhook().get(), metrics, clock)));
    }
    chain = new AuthorizerChain(all);
  }

  @Override
  public Decision decide(Attributes attributes) {
    return chain.decide(attributes);
  }

  @Override
  public UserRules rules(User user, String namespace) {
    return chain.rules(user, namespace);
  }

  public List<Family> families() {
    return metrics.families();
  }

  private record Counted(AuthorizerEntry entry, AuthorizationMetrics metrics, Authorizer inner) implements Authorizer {
    @Override
    public Decision decide(Attributes attributes) {
      var decision = inner.decide(attributes);
      if (decision.isAllowed() || decision.isDenied()) {
        metrics.decisions.increment(entry.type(), entry.name(), decision.isAllowed() ? "allowed" : "denied");
      }
      return decision;
    }

    @Override
    public UserRules rules(User user, String namespace) {
      return inner.rules(user, namespace);
    }
  }
}
