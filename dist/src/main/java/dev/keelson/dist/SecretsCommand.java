package dev.keelson.dist;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.time.SystemTime;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.secrets.ClusterSecrets;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code keelson secrets} and its subcommands. */
@Command(
    name = "secrets",
    mixinStandardHelpOptions = true,
    description = "Shows how Secrets are encrypted in the store, and replaces their key.",
    footer = {
        "",
        "By default, it acts on the cluster of this server, or else on the local cluster of \"keelson up\", or else on"
            + " the cluster in $KUBECONFIG.",
        "",
        "Example: sudo keelson secrets rotate"
    })
final class SecretsCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--kubeconfig", paramLabel = "FILE", scope = ScopeType.INHERIT,
      description = "Path to an administrator's kubeconfig file.")
  private @Nullable Path kubeconfig;

  @Override
  public Integer call() throws IOException, InterruptedException {
    status();
    return 0;
  }

  @Command(name = "status", mixinStandardHelpOptions = true,
      description = "Lists the keys of each server, and counts the Secrets by key (the default command).")
  void status() throws IOException, InterruptedException {
    try (var servers = connect()) {
      secrets(servers).status();
    }
  }

  @Command(name = "rotate", mixinStandardHelpOptions = true,
      description = "Encrypts all Secrets with a new key, and removes the old one. Turns encryption on if it is off,"
          + " and continues a rotation that was interrupted. No server restarts.")
  void rotate(@Option(names = "--timeout", paramLabel = "TIME", defaultValue = "30m",
      converter = DurationConverter.class, description = "How long the rotation may take (default: ${DEFAULT-VALUE}).")
      Duration timeout) throws IOException, InterruptedException {
    try (var servers = connect()) {
      secrets(servers).rotate(timeout);
    }
  }

  private ClusterSecrets secrets(Servers servers) {
    return new ClusterSecrets(servers, SystemTime.CLOCK, requireNonNull(spec).commandLine().getOut()::println);
  }

  private Servers connect() throws IOException {
    var target = kubeconfig != null ? Target.Kubeconfigs.of(kubeconfig) : Target.find(MachineLayout.SYSTEM,
        () -> new DirectoryOption().find().map(local -> new Target.Kubeconfigs(local.kubeconfigs(), List.of())),
        System.getenv());
    return target.connect("has no administrator's credentials");
  }
}
