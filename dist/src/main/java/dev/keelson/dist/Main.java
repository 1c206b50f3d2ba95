package dev.keelson.dist;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.program.AgentClasses;
import dev.keelson.agent.program.AgentCommand;
import dev.keelson.agent.program.HollowCommand;
import dev.keelson.agent.program.TokenCommand;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.discovery.NameCache;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.program.ApiServerCommand;
import dev.keelson.orchestrator.program.ControllersCommand;
import dev.keelson.orchestrator.program.SchedulerCommand;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.orchestrator.program.Versions;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The {@code keelson} program: selects a command. */
@Command(
    name = "keelson",
    mixinStandardHelpOptions = true,
    versionProvider = Versions.class,
    description = "A Kubernetes control plane and the replicated store under it, in one program.",
    subcommands = {
        TokenCommand.class,
        ServerCommand.class,
        AgentCommand.class,
        ApiServerCommand.class,
        ControllersCommand.class,
        SchedulerCommand.class,
        HollowCommand.class,
    },
    footer = {
        "",
        "Example: keelson server --data-dir=/var/lib/keelson",
        "then:    kubectl --kubeconfig=/var/lib/keelson/pki/admin.conf get namespaces"
    })
public final class Main implements Runnable {
  @Spec
  private @Nullable CommandSpec spec;

  private Main() {}

  @Override
  public void run() {
    throw new ParameterException(requireNonNull(spec).commandLine(),
        "keelson: say what to run, such as server (keelson --help lists the commands)");
  }

  public static void main(String[] args) throws IOException {
    NameCache.disable();
    if (System.getenv("KEELSON_AOT_TRAINING") != null && List.of(args).contains("hollow")) {
      AgentClasses.load();
    }
    System.exit(new CommandLine(new Main()).setExecutionExceptionHandler(Main::explain).execute(args));
  }

  /** What is wrong with flags and files is said in a sentence; for everything else, the stack trace is needed. */
  private static int explain(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
    if (failure instanceof UserError || failure instanceof ConfigException
        || (failure.getClass() == IllegalArgumentException.class && failure.getMessage() != null)) {
      command.getErr().println("keelson " + command.getCommandName() + ": " + failure.getMessage());
      return 1;
    }
    throw failure;
  }
}
