package dev.keelson.orchestrator.controller.bootstrap;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.time.Duration;
import java.time.InstantSource;

/** Deletes expired bootstrap tokens. Runs on ControlLoop workers. */
public final class TokenCleanerController implements Controller {
  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<Secret> secrets;

  public TokenCleanerController(ControllerContext context) {
    client = context.client();
    clock = context.clock();
    secrets = context.informers().of(Secret.TYPE);
  }

  @Override
  public String name() {
    return "token-cleaner";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Secret.TYPE, (_, after) ->
        after.filter(secret -> BootstrapToken.of(secret).isPresent()).map(ObjectKey::of).ifPresent(sources::enqueue));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var secret = secrets.get(key);
    var expiry = secret.flatMap(BootstrapToken::of).flatMap(BootstrapToken::expiration);
    if (secret.isEmpty() || expiry.isEmpty()) {
      return Outcome.SETTLED;
    }
    var left = Duration.between(clock.instant(), expiry.get());
    if (left.isPositive()) {
      return Outcome.checkAgainAfter(left);
    }
    // The precondition protects a token whose expiration was extended since it was cached.
    client.delete(Secret.TYPE, key, Deletion.defaults().ifUid(secret.get().uid())
        .ifVersion(secret.get().metadata().resourceVersion()));
    return Outcome.SETTLED;
  }
}
