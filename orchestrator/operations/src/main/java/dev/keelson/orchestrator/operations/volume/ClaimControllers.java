package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.serving.lifecycle.Closer;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Runs {@link SizedClaims} and {@link ReplicaController} while this server leads. Its worker owns the fields. */
public final class ClaimControllers {
  private static final Duration LEADER_CHECK = Duration.ofSeconds(1);

  private final RestClient client;
  private final Closer closer = new Closer();
  private boolean inTerm;

  private ClaimControllers(RestClient client) {
    this.client = client;
  }

  public static AutoCloseable start(RestClient client, BooleanSupplier leads) {
    var controllers = new ClaimControllers(client);
    return Workers.SYSTEM.named("claim controllers").onlyWhile(leads, LEADER_CHECK).cleanUp(controllers::endTerm)
        .repeat(LEADER_CHECK, controllers::beginTerm)::cancel;
  }

  private void beginTerm() {
    if (!inTerm) {
      closer.close(); // An earlier attempt may have failed half-way.
      var term = ClaimTerm.begin(client, closer);
      new SizedClaims(term).start();
      new ReplicaController(term).start();
      inTerm = true;
    }
  }

  private void endTerm() {
    inTerm = false;
    closer.close();
  }
}
