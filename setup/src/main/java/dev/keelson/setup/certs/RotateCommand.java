package dev.keelson.setup.certs;

import static java.util.Objects.requireNonNull;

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
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The subcommands that rotate a key. They request the next step from a server, and poll until it is done. */
abstract class RotateCommand implements Callable<Integer> {
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

  private final String key;
  private final String preparation;
  private boolean hasBegun;
  private String reported = "";

  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--finish", description = "Retire the old key. What it has signed is rejected from then on.")
  private boolean finish;

  @Option(names = "--force", description = "With --finish: retire it although servers or nodes still need it.")
  private boolean force;

  @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Path to an administrator's kubeconfig file.")
  private @Nullable Path kubeconfig;

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "10m", converter = DurationConverter.class,
      description = "How long to wait for servers and nodes (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Command(name = RotationRoutes.AUTHORITIES, mixinStandardHelpOptions = true, sortOptions = false,
      description = "Replaces the CAs of the cluster, the store and the front proxy, without a restart.",
      footer = {"", "Example: keelson certs rotate-ca --finish"})
  static final class Authorities extends RotateCommand {
    Authorities() {
      super("CA", "Replace copies of admin.conf and other users' certificates");
    }
  }

  @Command(name = RotationRoutes.TOKEN_KEY, mixinStandardHelpOptions = true, sortOptions = false,
      description = "Replaces the key that signs service account tokens, without a restart.",
      footer = {"", "Example: keelson certs rotate-service-account-key --finish"})
  static final class TokenKey extends RotateCommand {
    TokenKey() {
      super("service account key", "Replace tokens from \"kubectl create token\", restart pods that read theirs once");
    }
  }

  RotateCommand(String key, String preparation) {
    this.key = key;
    this.preparation = preparation;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var command = requireNonNull(spec);
    if (force && !finish) {
      throw new ParameterException(command.commandLine(), "--force applies only to --finish");
    }
    var out = command.commandLine().getOut();
    var file = kubeconfig();
    try (var transport = HttpsTransport.withLongTimeouts(Kubeconfig.read(file), "keelson", Servers.LONG_TIMEOUT)) {
      await(new RestClient(transport), RotationRoutes.PATH + command.name(), out);
    } catch (Refusal refused) {
      throw new UserError(switch (refused.code()) {
        case 401 -> "the server does not accept " + file + ": run the command again with a server's admin.conf";
        case 404 -> "this server cannot rotate keys: use the kubeconfig of a \"keelson server\" of this release";
        default -> refused.text();
      }, refused);
    }
    out.println(finish ? "Only the present " + key + " is trusted."
        : "The new " + key + " signs, and the old one is still trusted.\n" + preparation + ", then run \"keelson certs "
            + command.name() + " --finish\".");
    out.flush();
    return 0;
  }

  private Path kubeconfig() throws IOException {
    return switch (kubeconfig != null ? Target.Kubeconfigs.of(kubeconfig)
        : Target.find(MachineLayout.SYSTEM, Optional::empty, System.getenv())) {
      case Target.Kubeconfigs cluster -> cluster.files().getFirst();
      case Target.Server server -> server.installation().adminKubeconfig();
      case Target.Node _ -> throw new UserError("this machine is only a node: run the command on a server");
    };
  }

  private void await(RestClient client, String path, PrintWriter out) throws InterruptedException {
    var end = SystemTime.CLOCK.instant().plus(timeout);
    hasBegun = false;
    reported = "";
    var _ = Wait.forever().backingOff(BACKOFF).until(() -> advance(client, path, out, end));
  }

  /** Sends one request, and returns whether the step is done. */
  private boolean advance(RestClient client, String path, PrintWriter out, Instant end) {
    var step = force ? Step.FORCE_FINISH : finish ? Step.FINISH : hasBegun ? Step.CONTINUE : Step.BEGIN;
    String waitingFor;
    try {
      var progress = client.post(path, JsonNodeFactory.instance.objectNode().put("step", step.name()));
      hasBegun = true;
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
