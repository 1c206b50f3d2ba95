package dev.keelson.setup.install;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson join}: adds this machine to a cluster. */
@Command(
    name = "join",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = SetupFlags.GivenKeys.class,
    description = {
        "Adds this machine to a cluster, as a node, as a server and node, or as a witness.",
        "Checks the machine and the token, writes /etc/keelson/config.yaml, starts the systemd units, and waits until"
            + " the node is Ready. It is safe to run it again, for example with a new token or to promote a node to a"
            + " server."
    },
    footer = {"", SetupFlags.FOOTER, "", "Example: sudo keelson join abcdef.0123456789abcdef@https://10.0.0.1:6443"})
public final class JoinCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "TOKEN@URL", arity = "0..1",
      description = "Join token and API server URL, as printed by \"keelson init\" or \"keelson"
          + " token\" (default: $KEELSON_JOIN, or else the key \"join\" in the configuration file).")
  private @Nullable String ticket;

  @Option(names = "--as", paramLabel = "ROLE", defaultValue = "node",
      description = "Role of this machine: node, server, or witness, which only votes, so that two servers survive the"
          + " loss of one (default: ${DEFAULT-VALUE}).")
  private String as = "";

  @Mixin
  SetupFlags flags = new SetupFlags();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Installer.onThisMachine(
        requireNonNull(spec).commandLine().getOut(), installer -> installer.run(request(System.getenv())));
    return 0;
  }

  Request request(Map<String, String> environment) {
    return flags.request(requireNonNull(spec), Action.SET_UP, role(as), ticket(ticket, environment));
  }

  static Role role(String as) {
    return switch (as) {
      case "node" -> Role.NODE;
      case "server" -> Role.JOINING_SERVER;
      case "witness" -> Role.WITNESS;
      default -> throw new UserError("--as takes node, server or witness"); // the value may be a misplaced token
    };
  }

  static Optional<String> ticket(@Nullable String argument, Map<String, String> environment) {
    return Optional.ofNullable(argument)
        .or(() -> Optional.ofNullable(environment.get("KEELSON_JOIN")).filter(text -> !text.isEmpty()));
  }
}
