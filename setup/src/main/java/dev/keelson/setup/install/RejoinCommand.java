package dev.keelson.setup.install;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson rejoin}: brings back a machine whose certificate has expired or whose address has changed. */
@Command(
    name = "rejoin",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = SetupFlags.GivenKeys.class,
    description = {
        "Brings back a machine whose certificate has expired or whose address has changed.",
        "Updates the address in /etc/keelson/config.yaml and in the cluster, replaces a certificate that no longer"
            + " works, restarts the systemd units, and waits until the node is Ready. The machine keeps its Node, pods"
            + " and local volumes."
    },
    footer = {"", SetupFlags.FOOTER, "", "Example: sudo keelson rejoin abcdef.0123456789abcdef@https://10.0.0.1:6443"})
public final class RejoinCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "TOKEN@URL", arity = "0..1",
      description = "Join token and API server URL, as printed by \"keelson token\"; for a server, by \"keelson token"
          + " --as=server\". A cluster's only server needs none (default: $KEELSON_JOIN).")
  private @Nullable String ticket;

  @Option(names = "--as", paramLabel = "ROLE",
      description = "Role of this machine: node, server or witness (default: its current role).")
  private String as = "node";

  @Mixin
  SetupFlags flags = new SetupFlags();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Installer.onThisMachine(
        requireNonNull(spec).commandLine().getOut(), installer -> installer.rejoin(request(System.getenv())));
    return 0;
  }

  Request request(Map<String, String> environment) {
    return flags.request(
        requireNonNull(spec), Action.REJOIN, JoinCommand.role(as), JoinCommand.ticket(ticket, environment));
  }
}
