package dev.keelson.setup.certs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.UserError;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.certs.RotationRoutes;
import dev.keelson.orchestrator.operations.certs.RotationRoutes.Step;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests the steps of key rotations from a server, and polls until each is done. The command's thread uses it. */
final class RotationSteps {
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

  private final Path file;
  private final Duration timeout;
  private final PrintWriter out;
  private Step next = Step.BEGIN;
  private String reported = "";

  /** The kubeconfig is read for each step, because a new CA changes it. */
  RotationSteps(Path file, Duration timeout, PrintWriter out) {
    this.file = file;
    this.timeout = timeout;
    this.out = out;
  }

  /** Returns the given kubeconfig, or else that of this server. */
  static Path kubeconfig(@Nullable Path given) throws IOException {
    return switch (given != null ? Target.Kubeconfigs.of(given)
        : Target.find(MachineLayout.SYSTEM, Optional::empty, System.getenv())) {
      case Target.Kubeconfigs cluster -> cluster.files().getFirst();
      case Target.Server server -> server.installation().adminKubeconfig();
      case Target.Node _ -> throw new UserError("this machine is only a node: run the command on a server");
    };
  }

  /** @param key {@link RotationRoutes#AUTHORITIES} or {@link RotationRoutes#TOKEN_KEY} */
  void run(String key, Step step) throws IOException, InterruptedException {
    var end = SystemTime.CLOCK.instant().plus(timeout);
    next = step;
    reported = "";
    withClient(client -> {
      var _ = Wait.forever().backingOff(BACKOFF).until(() -> advance(client, RotationRoutes.PATH + key, end));
    });
  }

  @FunctionalInterface
  interface Requests {
    void send(RestClient client) throws InterruptedException;
  }

  void withClient(Requests requests) throws IOException, InterruptedException {
    try (var transport = HttpsTransport.withLongTimeouts(Kubeconfig.read(file), "keelson", Servers.LONG_TIMEOUT)) {
      requests.send(new RestClient(transport));
    } catch (Refusal refused) {
      throw new UserError(switch (refused.code()) {
        case 401 -> "the server does not accept " + file + ": run the command again with a server's admin.conf";
        case 404 -> "this server cannot rotate keys: use the kubeconfig of a \"keelson server\" of this release";
        default -> refused.text();
      }, refused);
    }
  }

  /** Sends one request, and returns whether the step is done. */
  private boolean advance(RestClient client, String path, Instant end) {
    String waitingFor;
    try {
      var progress = client.post(path, JsonNodeFactory.instance.objectNode().put("step", next.name()));
      next = next == Step.BEGIN ? Step.CONTINUE : next;
      waitingFor = progress.path("waitingFor").asText();
      if (waitingFor.isEmpty()) {
        progress.path("notes").forEach(note -> out.println(note.asText()));
        return true;
      }
    } catch (Refusal | Unreachable failed) {
      if (failed instanceof Refusal refused && refused.code() < 500 && refused.code() != 429) {
        throw refused;
      }
      waitingFor = "the server (" + failed.getMessage() + ")";
    }
    if (!SystemTime.CLOCK.instant().isBefore(end)) {
      throw new UserError("still waiting for " + waitingFor + ": see the logs there, upgrade agents of an older"
          + " release, and run the command again");
    }
    if (!waitingFor.equals(reported)) {
      reported = waitingFor;
      out.println("Waiting for " + waitingFor);
      out.flush();
    }
    return false;
  }
}
