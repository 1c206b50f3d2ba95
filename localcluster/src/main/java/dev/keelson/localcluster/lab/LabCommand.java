package dev.keelson.localcluster.lab;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.Directories;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.kubeconfig.LabKubeconfig;
import dev.keelson.localcluster.kubectl.KubectlCommand;
import dev.keelson.localcluster.machine.Exec;
import dev.keelson.localcluster.machine.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson lab}: a shell in which tutorials for minikube and old versions of kubectl work. */
@Command(
    name = "lab",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    customSynopsis = "keelson lab [FLAG...] [-- COMMAND...]",
    description = {
        "Opens a shell for tutorials, with minikube and the old forms of kubectl.",
        "Starts the local cluster with --proxy-mode=iptables --classic-names --list-removed-versions, which restarts"
            + " one that runs without them. The cluster keeps running when the shell exits. Other flags of"
            + " \"keelson up\" are remembered."
    },
    footer = {"", "Example: sudo keelson lab", "then:    minikube ssh"})
public final class LabCommand implements Callable<Integer> {
  /** Programs that tutorials run, and their Debian packages. */
  private static final Map<String, String> PACKAGES = Map.of("dockerd", "docker.io", "jq", "jq", "curl", "curl",
      "brctl", "bridge-utils", "ping", "iputils-ping", "watch", "procps", "systemd-cgls", "systemd");

  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "COMMAND", description = "Command to run instead of the shell.")
  private List<String> words = new ArrayList<>();

  @Mixin
  private final StartFlags flags = new StartFlags();

  @Option(names = "--no-start", description = "Leave the cluster as it is; \"minikube start\" starts it.")
  private boolean noStart;

  @Mixin
  private final DirectoryOption option = new DirectoryOption();

  @Override
  public Integer call() throws IOException {
    var command = command();
    if (noStart && !flags.isEmpty()) {
      throw new UserError("--nodes and --egress have no effect with --no-start: give them to \"minikube start\"");
    }
    var kubectl = KubectlCommand.find(System.getenv());
    var directory = Directories.forWriting(option.given());
    var terminal = requireNonNull(spec).commandLine().getErr();
    var cluster = LocalCluster.find(Optional.of(directory));
    if (!noStart) {
      flags.start(directory, terminal);
    } else if (cluster.isPresent() && Files.exists(cluster.get().layout().kubeconfig(0))) {
      LabKubeconfig.write(cluster.get().layout());
    }
    if (command.isEmpty()) {
      printWelcome(terminal, kubectl.isPresent());
    }
    terminal.flush();
    Exec.replaceProcess(new LabShell(LocalCluster.home(), directory, kubectl).commandLine(System.getenv(), command));
    return 1;
  }

  /** Returns the command as typed, because picocli replaces a word such as @FILE with the content of that file. */
  private List<String> command() {
    var typed = requireNonNull(spec).root().commandLine().getParseResult();
    int dashes = typed.originalArgs().indexOf("--");
    int after = dashes < 0 ? 0 : typed.expandedArgs().size() - typed.expandedArgs().indexOf("--") - 1;
    if (words.size() > after) {
      throw new ParameterException(spec.commandLine(),
          "unexpected argument '" + words.getFirst() + "': put a command after --");
    }
    return dashes < 0 ? List.of() : typed.originalArgs().subList(dashes + 1, typed.originalArgs().size());
  }

  private static void printWelcome(PrintWriter terminal, boolean hasKubectl) {
    terminal.println("""

        In this shell, minikube and kubectl use the local cluster and accept the commands of older tutorials.
        "exit" leaves the shell; "minikube stop" stops the cluster.""");
    if (!hasKubectl) {
      terminal.println("warning: kubectl is not installed: " + KubectlCommand.HOW_TO_INSTALL);
    }
    var missing = PACKAGES.entrySet().stream().filter(entry -> Programs.find(entry.getKey()).isEmpty())
        .map(Map.Entry::getValue).sorted().toList();
    if (!missing.isEmpty()) {
      terminal.println("note: some exercises need \"apt-get install " + String.join(" ", missing) + "\"");
    }
  }
}
