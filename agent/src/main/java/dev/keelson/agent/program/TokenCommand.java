package dev.keelson.agent.program;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code keelson token}: creates a token with which a machine can join as a node. */
@Command(
    name = "token",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Prints what \"keelson agent --join\" takes. Whoever has it can add nodes until it ends.",
    footer = {"", "Example: keelson token --kubeconfig=/var/lib/keelson/pki/admin.conf --server=https://10.0.0.1:6443"})
public final class TokenCommand implements Callable<Integer> {
  @Option(names = "--kubeconfig", paramLabel = "FILE", required = true, description = "Of an administrator.")
  private Path kubeconfig = Path.of("");

  @Option(names = "--server", paramLabel = "URL", split = ",",
      description = "Where nodes reach the cluster's API, if not as the kubeconfig says; several after commas.")
  private List<String> servers = List.of();

  @Option(names = "--ttl", paramLabel = "TIME", defaultValue = "24h", converter = DurationConverter.class,
      description = "How long it is good for; 0s for ever (default: ${DEFAULT-VALUE}).")
  private Duration lifetime = Duration.ZERO;

  @Override
  public Integer call() {
    try (var transport = ServerRing.read(List.of(kubeconfig), "keelson")) {
      var where = servers.isEmpty() ? List.of(Kubeconfig.read(kubeconfig).server()) : servers;
      System.out.println(
          new JoinTokens(new RestClient(transport), SystemTime.CLOCK, new SecureRandom()).create(where, lifetime));
      return 0;
    } catch (IOException | Refusal | Unreachable failed) {
      System.err.println("keelson token: " + failed.getMessage());
      return 1;
    }
  }
}
