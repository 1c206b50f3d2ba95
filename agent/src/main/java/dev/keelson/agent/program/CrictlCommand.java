package dev.keelson.agent.program;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.program.crictl.ImagesCommand;
import dev.keelson.agent.program.crictl.InspectCommand;
import dev.keelson.agent.program.crictl.LogsCommand;
import dev.keelson.agent.program.crictl.PodsCommand;
import dev.keelson.agent.program.crictl.PsCommand;
import dev.keelson.agent.program.crictl.RuntimeCommand;
import dev.keelson.agent.program.crictl.Terminal;
import dev.keelson.agent.program.crictl.VersionCommand;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.codec.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code keelson crictl}: finds the container runtime for its subcommands. */
@Command(
    name = "crictl",
    mixinStandardHelpOptions = true,
    description = "Shows the pods, containers, images and logs in this node's container runtime, like crictl.",
    subcommands = {PodsCommand.class, PsCommand.class, ImagesCommand.class, LogsCommand.class,
        InspectCommand.InspectContainers.class, InspectCommand.InspectPods.class, InspectCommand.InspectImages.class,
        VersionCommand.class},
    footer = {"", "Needs no API server, and changes nothing.", "", "Example: sudo keelson crictl ps --all"})
public final class CrictlCommand implements Callable<Integer>, RuntimeCommand.Parent {
  private static final Path DEFAULT_CONFIG = Path.of("/etc/crictl.yaml");

  @Option(names = {"-r", "--runtime-endpoint"}, paramLabel = "SOCKET",
      description = "Socket of the container runtime (default: the variable CONTAINER_RUNTIME_ENDPOINT, else"
          + " runtime-endpoint in --config, else the socket of the agent's containerd).")
  private @Nullable String endpoint;

  @Option(names = {"-c", "--config"}, paramLabel = "FILE",
      description = "Configuration file of crictl, of which only runtime-endpoint is read (default: the variable"
          + " CRI_CONFIG_FILE, else /etc/crictl.yaml if it exists).")
  private @Nullable Path config;

  @Spec
  private @Nullable CommandSpec spec;

  private final Map<String, String> environment;
  private final Terminal terminal;

  public CrictlCommand() {
    this(System.getenv(), new Terminal(System.out, System.err, ForwardClock.SYSTEM));
  }

  public CrictlCommand(Map<String, String> environment, Terminal terminal) {
    this.environment = environment;
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    var command = requireNonNull(spec).commandLine();
    command.usage(command.getErr());
    return ExitCode.USAGE;
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  @Override
  public Path socket() throws IOException {
    var given = Optional.ofNullable(endpoint).or(() -> variable("CONTAINER_RUNTIME_ENDPOINT"));
    var address = given.isPresent() ? given.get() : configured();
    if (address.isEmpty()) {
      return NodeAgent.CONTAINERD_STATE.resolve("containerd.sock");
    }
    var path = address.replaceFirst("^unix://", "");
    if (path.contains("://") || path.isEmpty()) {
      throw new UserError("the runtime endpoint \"" + address + "\" is not a unix socket: use the form unix:///PATH");
    }
    return Path.of(path);
  }

  /** Empty if no file names an endpoint. */
  private String configured() throws IOException {
    var path = Optional.ofNullable(config).or(() -> variable("CRI_CONFIG_FILE").map(Path::of))
        .or(() -> Optional.of(DEFAULT_CONFIG).filter(Files::exists));
    if (path.isEmpty()) {
      return "";
    }
    var file = SettingsFile.read(path.get());
    return file.source().firstLine() == 0 ? "" : file.object().path("runtime-endpoint").asText("");
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }
}
