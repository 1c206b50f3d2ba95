package dev.keelson.agent.program.crictl;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.server.log.LogOptions;
import dev.keelson.agent.server.log.LogReader;
import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code crictl logs}: reads the file that the runtime names, as the agent does for {@code kubectl logs}. */
@Command(name = "logs", description = "Prints the log of a container.")
public final class LogsCommand extends RuntimeCommand {
  @Parameters(paramLabel = "ID", description = "ID of the container, or its first characters.")
  private String id = "";

  @Option(names = {"-f", "--follow"}, description = "Keep printing until the container exits.")
  private boolean follow;

  @Option(names = {"-p", "--previous"}, description = "Print the log of the container's previous instance.")
  private boolean previous;

  @Option(names = {"-t", "--timestamps"}, description = "Begin each line with its time.")
  private boolean timestamps;

  @Option(names = "--tail", paramLabel = "COUNT", description = "Print only the last lines (default: all).")
  private long tail = -1;

  @Option(names = "--limit-bytes", paramLabel = "COUNT", description = "Maximum number of bytes (default: no limit).")
  private long limitBytes = -1;

  @Option(names = "--since", paramLabel = "TIME",
      description = "Omit lines older than a duration such as 42m, or a time such as 2026-01-02T13:23:37Z.")
  private String since = "";

  @Override
  void run(Cri cri, Terminal terminal) throws CriFailure, IOException, InterruptedException {
    var options = new LogOptions(follow && !previous, previous, timestamps, unlessNegative(tail),
        since(terminal.clock().instant()), unlessNegative(limitBytes), LogOptions.Source.ALL);
    var status = cri.containers().status(id);
    try (var log = LogReader.open(file(status), options)) {
      log.read(new Printer(terminal), () -> isRunning(cri, status.getId()));
    }
  }

  private static OptionalLong unlessNegative(long number) {
    return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
  }

  private Optional<Instant> since(Instant now) {
    return since.isEmpty() ? Optional.empty() : GoDuration.tryParse(since).map(now::minus)
        .or(() -> Optional.of(time()));
  }

  private Instant time() {
    try {
      return since.matches(".*T[\\d:.]+") ? LocalDateTime.parse(since).atZone(ZoneId.systemDefault()).toInstant()
          : OffsetDateTime.parse(since).toInstant();
    } catch (DateTimeParseException unreadable) {
      throw new UserError("--since must be a duration such as 42m or a time such as 2026-01-02T13:23:37Z, not '"
          + since + "'", unreadable);
    }
  }

  /** The instances of a container log to 0.log, 1.log and so on, in one directory. */
  private Path file(ContainerStatus status) {
    var name = status.getMetadata().getName();
    if (status.getLogPath().isEmpty()) {
      throw new UserError("container " + name + " was created without a log file");
    }
    int attempt = status.getMetadata().getAttempt();
    if (previous && attempt == 0) {
      throw new UserError("previous terminated container " + name + " not found");
    }
    var file = Path.of(status.getLogPath());
    return previous ? file.resolveSibling((attempt - 1) + ".log") : file;
  }

  private static boolean isRunning(Cri cri, String id) {
    try {
      return cri.containers().status(id).getState() == ContainerState.CONTAINER_RUNNING;
    } catch (CriFailure failed) {
      if (failed.isNotFound()) {
        return false;
      }
      throw new UserError("the log may be incomplete, because the runtime failed: " + failed.textWithCode(), failed);
    }
  }

  /** Prints the container's standard output and standard error to those of this program. */
  private record Printer(Terminal terminal) implements LogReader.Listener {
    @Override
    public void take(byte[] chunk) {
      terminal.out().writeBytes(chunk);
      terminal.out().flush();
    }

    @Override
    public boolean separatesStreams() {
      return true;
    }

    @Override
    public void writeError(byte[] chunk) {
      terminal.err().writeBytes(chunk);
      terminal.err().flush();
    }

    /** Java ignores SIGPIPE, so {@code logs -f | head} ends here. */
    @Override
    public boolean staysConnected(Duration pause) throws InterruptedException {
      Thread.sleep(pause);
      return !terminal.out().checkError() && !terminal.err().checkError();
    }
  }
}
