package dev.keelson.localcluster.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.UserError;
import dev.keelson.base.file.SearchPath;
import dev.keelson.localcluster.machine.Exec;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code keelson kubectl}: runs the real kubectl, also for command lines that it no longer accepts. */
@Command(
    name = "kubectl",
    mixinStandardHelpOptions = true,
    description = {
        "Runs kubectl, and translates the forms that old tutorials use.",
        "\"run\" creates a Deployment; a Job with --restart=OnFailure; a CronJob with --schedule; a Pod with"
            + " --restart=Never, --stdin or --rm. \"exec\" needs no \"--\", and \"get\" alone lists the resource types."
            + " The current form of a translated command is printed on standard error."
    },
    footer = {
        "",
        "Uses $KEELSON_KUBECTL, or the kubectl on the PATH. \"keelson kubectl help\" shows its help.",
        "",
        "Example: keelson kubectl run web --image=nginx --replicas=3"
    })
public final class KubectlCommand implements Callable<Integer> {
  /** The environment variable with the path of the real kubectl. */
  public static final String VARIABLE = "KEELSON_KUBECTL";
  public static final String HOW_TO_INSTALL = "install the package kubectl (Debian 12: kubernetes-client), or see"
      + " https://kubernetes.io/docs/tasks/tools/";

  @Parameters(paramLabel = "ARGUMENT", description = "Arguments for kubectl.")
  private List<String> arguments = new ArrayList<>();

  /** Takes the arguments as typed. picocli would interpret {@code --}, {@code --help} and {@code @FILE} among them. */
  public static KubectlCommand with(List<String> typed) {
    var command = new KubectlCommand();
    command.arguments = typed.indexOf("--") == 0 ? typed.subList(1, typed.size()) : typed;
    return command;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var kubectl = find(System.getenv())
        .orElseThrow(() -> new UserError("kubectl is not installed: " + HOW_TO_INSTALL));
    var translation = Translation.of(arguments);
    translation.notes().forEach(System.err::println);
    var command = Translation.join(List.of(kubectl.toString()), translation.arguments());
    if (translation.manifest().isEmpty()) {
      Exec.replaceProcess(command);
    }
    var process = new ProcessBuilder(command).inheritIO().redirectInput(Redirect.PIPE).start();
    try (var input = process.getOutputStream()) {
      input.write(translation.manifest().orElseThrow().getBytes(UTF_8));
    } catch (IOException _) {
      // kubectl has rejected its arguments, and printed why.
    }
    return process.waitFor();
  }

  /** Finds the real kubectl. Skips the wrapper of {@code keelson lab}, which runs this command. */
  public static Optional<Path> find(Map<String, String> environment) {
    var configured = environment.getOrDefault(VARIABLE, "");
    if (!configured.isEmpty() && !isReal(Path.of(configured))) {
      throw new UserError(VARIABLE + "=" + configured + " is not the path of a real kubectl: correct or unset it");
    }
    var candidates = !configured.isEmpty() ? Stream.of(Path.of(configured))
        : SearchPath.matches("kubectl", environment.getOrDefault("PATH", ""));
    return candidates.filter(KubectlCommand::isReal).map(Path::toAbsolutePath).findFirst();
  }

  private static boolean isReal(Path file) {
    try {
      return Files.isRegularFile(file) && Files.isExecutable(file)
          && !file.toRealPath().endsWith("lib/lab/bin/kubectl");
    } catch (IOException _) {
      return false; // it was removed just now
    }
  }
}
