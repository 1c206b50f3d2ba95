package dev.keelson.agent.program.crictl;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Connects a subcommand to the container runtime, and turns the runtime's errors into messages for users. */
public abstract class RuntimeCommand implements Callable<Integer> {
  @ParentCommand
  private @Nullable Parent parent;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help message and exit.")
  boolean help;

  /** The command {@code crictl}, which has the global flags. */
  public interface Parent {
    Path socket() throws IOException;

    Terminal terminal();
  }

  abstract void run(Cri cri, Terminal terminal) throws CriFailure, IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    var socket = requireNonNull(parent).socket();
    var terminal = parent.terminal();
    try (var cri = Cri.open(socket)) {
      run(cri, terminal);
      return 0;
    } catch (CriFailure failed) {
      throw new UserError(failed.isUnavailable() ? unreachable(socket) : failed.textWithCode(), failed);
    } finally {
      terminal.out().flush();
    }
  }

  private static String unreachable(Path socket) {
    return "cannot connect to the container runtime at " + socket + ": " + (Files.notExists(socket)
        ? "the socket does not exist; start the agent, or name another socket with --runtime-endpoint"
        : Files.isWritable(socket) ? "no response; check that the agent and its runtime are running"
            : "permission denied; run this command with sudo");
  }
}
