package dev.keelson.setup.install;

import static java.util.Objects.requireNonNull;

import dev.keelson.serving.log.Logs;
import dev.keelson.setup.check.Check;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Systemctl;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson check}: runs only the checks of init and join. */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = SetupFlags.GivenKeys.class,
    description = {
        "Checks whether this machine can be a node or server, and prints a fix for each problem.",
        "Covers kernel, modules, cgroups, programs, disk, memory, swap, clock, ports, firewall, and connectivity"
            + " to the servers. It changes nothing. Without root, it skips some checks and lists them."
    },
    footer = {"", "The flags of \"keelson server\" and \"keelson agent\" are accepted too, and /etc/keelson/config.yaml"
        + " is read if it exists.", "", "Exit code: 0 no errors, 1 errors.", "",
        "Example: sudo keelson check --as=server https://10.0.0.1:6443"})
public final class CheckCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "[TOKEN@]URL", arity = "0..1",
      description = "API server URL of the cluster to join. With a token, the token and all servers are checked too"
          + " (default: $KEELSON_JOIN, or else the cluster of this machine).")
  private @Nullable String target;

  @Option(names = "--as", paramLabel = "ROLE",
      description = "Role of this machine: node, server or witness (default: its current role, or else node).")
  private @Nullable String as;

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: text or json (default: text).")
  private String format = "text";

  @Option(names = {"--ignore-checks", "--ignore-preflight-errors"}, paramLabel = "NAME", split = ",",
      description = SetupFlags.IGNORE_HELP)
  private List<String> ignored = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Logs.start("off", List.of(), false); // the API client logs its retries
    try (var cluster = new ApiCluster()) {
      return run(new Inspection(MachineLayout.SYSTEM, new LinuxHost(), new Systemctl(), cluster), System.getenv(),
          requireNonNull(spec).commandLine().getOut());
    }
  }

  int run(Inspection inspection, Map<String, String> environment, PrintWriter out)
      throws IOException, InterruptedException {
    var command = requireNonNull(spec);
    if (!List.of("text", "json").contains(format)) {
      throw new ParameterException(command.commandLine(), "--output must be text or json, not '" + format + "'");
    }
    if (as != null && !List.of("node", "server", "witness").contains(as)) {
      // The value may be a misplaced token.
      throw new ParameterException(command.commandLine(), "--as takes node, server or witness");
    }
    var checks = Check.ignored(ignored);
    var given = JoinCommand.ticket(target, environment);
    var findings = inspection.run(
        Optional.ofNullable(as).map(JoinCommand::role).map(Role::use), given,
        SetupFlags.keys(command)).ignoring(checks);
    out.print(format.equals("json") ? findings.json().toPrettyString() + "\n" : findings.text());
    out.flush();
    return findings.hasErrors() ? 1 : 0;
  }
}
