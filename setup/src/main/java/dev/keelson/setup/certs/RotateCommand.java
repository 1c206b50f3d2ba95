package dev.keelson.setup.certs;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.operations.certs.RotationRoutes;
import dev.keelson.orchestrator.operations.certs.RotationRoutes.Step;
import dev.keelson.serving.flag.DurationConverter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The subcommands that begin or finish the rotation of one key. */
abstract class RotateCommand implements Callable<Integer> {
  private final String key;
  private final String preparation;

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
    var steps = new RotationSteps(RotationSteps.kubeconfig(kubeconfig), timeout, out);
    steps.run(command.name(), force ? Step.FORCE_FINISH : finish ? Step.FINISH : Step.BEGIN);
    out.println(finish ? "Only the present " + key + " is trusted."
        : "The new " + key + " signs, and the old one is still trusted.\n" + preparation + ", then run \"keelson certs "
            + command.name() + " --finish\".");
    out.flush();
    return 0;
  }
}
