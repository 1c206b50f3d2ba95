package dev.keelson.setup.certs;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.client.join.TokenSecrets;
import dev.keelson.orchestrator.operations.certs.RotationRoutes;
import dev.keelson.orchestrator.operations.certs.RotationRoutes.Step;
import dev.keelson.orchestrator.operations.volume.RepositoryTickets;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.secrets.ClusterSecrets;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code keelson certs rotate-all}: replaces everything that a lost server or witness has held. */
@Command(
    name = "rotate-all",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Replaces the CAs, the service account key, the key of Secrets and all join tokens, and retires the old ones.",
        "Run it on a server after a server or witness was lost. It is safe to run it again."
    },
    footer = {"", "Example: sudo keelson certs rotate-all"})
final class RotateAllCommand implements Callable<Integer> {
  private static final List<String> KEYS = List.of(RotationRoutes.AUTHORITIES, RotationRoutes.TOKEN_KEY);

  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--force", description = "Retire the old keys although nodes that are down still need them.")
  private boolean force;

  @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Path to a server's own admin.conf, not a copy.")
  private @Nullable Path kubeconfig;

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "30m", converter = DurationConverter.class,
      description = "How long each step may take (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var out = requireNonNull(spec).commandLine().getOut();
    var file = RotationSteps.kubeconfig(kubeconfig);
    var steps = new RotationSteps(file, timeout, out);
    out.println("Replacing the join tokens");
    steps.withClient(RotateAllCommand::replaceTokens);
    for (var key : KEYS) {
      out.println("Running " + key);
      steps.run(key, Step.BEGIN);
      steps.run(key, force ? Step.FORCE_FINISH : Step.FINISH);
    }
    out.println("Replacing the join tokens again, because the old CA could read or create them");
    steps.withClient(RotateAllCommand::replaceTokens);
    try (var servers = Servers.of(List.of(file), List.of(), Servers.LONG_TIMEOUT)) {
      new ClusterSecrets(servers, SystemTime.CLOCK, out::println).rotate(timeout);
    }
    out.println("""
        The old keys and tokens are refused. What remains for you:
          1. Restart all pods, so that they stop trusting the old CA.
          2. Copy admin.conf again to wherever you use it.
          3. Take a backup, and store the token that "keelson token --as=server" prints. Older backups need the old one.
          4. Change the S3 credentials, and the passwords in your Secrets, which the lost machine could read.""");
    out.flush();
    return 0;
  }

  private static void replaceTokens(RestClient client) {
    new RepositoryTickets(client, SystemTime.CLOCK).revokeAll();
    var _ = new TokenSecrets(client).revokeNodeTokens();
    var _ = client.post(JoinTokens.SERVER_TOKEN_PATH, JsonNodeFactory.instance.objectNode().put("rotate", true));
  }
}
