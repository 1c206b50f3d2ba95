package dev.keelson.setup.support;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.program.Versions;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.serving.log.Logs;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson support-bundle}: writes logs, status, configuration and metrics to one archive, without secrets. */
@Command(
    name = "support-bundle",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Writes logs, status, configuration and metrics to one archive, without secrets.",
        "Run it on the machine that has the problem. It also works while the server or the agent is down, and lists"
            + " what it could not collect."
    },
    footer = {"", "Example: sudo keelson support-bundle /tmp/support.tar.gz"})
public final class SupportBundleCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  /** The read-only commands whose output goes into the bundle. */
  private static final List<String> REPORTS = List.of("status", "check", "certs", "backup list", "secrets status");

  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "FILE", arity = "0..1",
      description = "The archive to create (default: keelson-support-TIME.tar.gz in the current directory).")
  private @Nullable Path file;

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "60s", converter = DurationConverter.class,
      description = "How long to wait for each part before it is left out (default: ${DEFAULT-VALUE}).")
  private Duration timeout = Duration.ZERO;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var command = requireNonNull(spec).commandLine();
    if (timeout.toSeconds() < 1) {
      throw new ParameterException(command, "--timeout must be at least 1s");
    }
    if (!Installation.isRoot()) {
      throw new UserError("only root can read the logs and the configuration; run the command with sudo");
    }
    Logs.start("off", List.of(), false); // the API client logs its retries
    var siblings = command.getParent().getSubcommands();
    var reports = new ArrayList<Part>();
    reports.add(new Part("status/version.txt", () -> String.join("\n", new Versions().getVersion()) + "\n"));
    for (var line : REPORTS) {
      var words = List.of(line.split(" ", -1));
      var sibling = requireNonNull(siblings.get(words.getFirst()), line);
      reports.add(new Part("status/" + words.getFirst() + ".txt", () -> report(sibling, words.stream().skip(1))));
    }
    var name = "keelson-support-" + STAMP.format(SystemTime.CLOCK.instant()) + ".tar.gz";
    new Collector(MachineLayout.SYSTEM, SupportBundleCommand::output, reports, timeout, command.getOut()::println)
        .write(file != null ? file : Path.of(name));
    return 0;
  }

  private static String report(CommandLine command, Stream<String> arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text);
    command.setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
    return text.toString();
  }

  static String output(List<String> words) throws IOException, InterruptedException {
    var process = Tools.HOST.start(words.toArray(String[]::new));
    // Reading a pipe cannot be interrupted, so another thread reads, and this one ends the process.
    var reading = new FutureTask<>(() -> Part.head(process.getInputStream()));
    Threads.startPlatform("output of " + words.getFirst(), reading);
    try {
      return reading.get();
    } catch (ExecutionException broken) {
      throw new IOException("cannot read the output of " + words.getFirst(), broken);
    } finally {
      process.destroyForcibly();
    }
  }
}
