package dev.keelson.dist;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.program.AgentClasses;
import dev.keelson.agent.program.AgentCommand;
import dev.keelson.agent.program.HollowCommand;
import dev.keelson.agent.program.TokenCommand;
import dev.keelson.discovery.NameCache;
import dev.keelson.dist.images.ImagesCommand;
import dev.keelson.localcluster.command.DownCommand;
import dev.keelson.localcluster.command.IpCommand;
import dev.keelson.localcluster.command.SshCommand;
import dev.keelson.localcluster.command.UpCommand;
import dev.keelson.orchestrator.program.ApiServerCommand;
import dev.keelson.orchestrator.program.ControllersCommand;
import dev.keelson.orchestrator.program.SchedulerCommand;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.orchestrator.program.Versions;
import dev.keelson.setup.config.ConfigOption;
import dev.keelson.setup.install.CheckCommand;
import dev.keelson.setup.install.InitCommand;
import dev.keelson.setup.install.JoinCommand;
import dev.keelson.setup.remove.RemoveCommand;
import dev.keelson.setup.reset.ResetCommand;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/** The {@code keelson} program: selects a command. */
@Command(
    name = "keelson",
    mixinStandardHelpOptions = true,
    versionProvider = Versions.class,
    description = "Sets up and runs a Kubernetes cluster and its replicated, etcd-compatible store.",
    commandListHeading = "",
    subcommands = {
        UpCommand.class,
        DownCommand.class,
        SshCommand.class,
        IpCommand.class,
        InitCommand.class,
        JoinCommand.class,
        CheckCommand.class,
        TokenCommand.class,
        ServerCommand.class,
        AgentCommand.class,
        ApiServerCommand.class,
        ControllersCommand.class,
        SchedulerCommand.class,
        HollowCommand.class,
        ImagesCommand.class,
        AnyClusterStatus.class,
        RemoveCommand.class,
        ResetCommand.class,
        HelpCommand.class,
        VersionCommand.class,
    },
    footer = {
        "",
        "First machine:       sudo keelson init",
        "Other machines:      sudo keelson join TOKEN@https://10.0.0.1:6443",
        "Local test cluster:  sudo keelson up",
        "",
        "\"keelson help COMMAND\" lists the flags of a command."
    })
public final class Main implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  private Main() {}

  @Override
  public Integer call() {
    var keelson = requireNonNull(spec).commandLine();
    keelson.usage(keelson.getErr());
    return UsageMistakes.EXIT_CODE;
  }

  public static void main(String[] args) throws IOException {
    NameCache.disable();
    if (System.getenv("KEELSON_AOT_TRAINING") != null && List.of(args).contains("hollow")) {
      AgentClasses.load();
    }
    System.exit(commandLine().execute(args));
  }

  public static CommandLine commandLine() {
    var keelson = new CommandLine(new Main()).setParameterExceptionHandler(UsageMistakes::report)
        .setExecutionExceptionHandler(Failures::report).setHelpFactory(WholeWordHelp::new);
    for (var command : keelson.getSubcommands().values()) {
      command.getCommandSpec().versionProvider(new Versions()).usageMessage().abbreviateSynopsis(true);
    }
    keelson.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    return ConfigOption.addTo(keelson, System.getenv());
  }
}
