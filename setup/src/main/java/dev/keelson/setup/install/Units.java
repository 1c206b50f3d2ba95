package dev.keelson.setup.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.UserError;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.Systemd;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts the units of the programs, and notices when one fails. Only the command's thread uses it. */
final class Units {
  /** Tolerates one failure, which may be transient, because systemd restarts the program. */
  private static final int FAILURES_MAX = 2;
  /** Enough to reach back over the start of a restarted program. */
  private static final int LOG_LINES = 200;

  private final Systemd systemd;
  private final Progress progress;
  /** Older log lines are about earlier problems. */
  private Instant since;
  private final Map<Program, Integer> restartsBefore = new EnumMap<>(Program.class);
  private final Set<Program> seenRunning = EnumSet.noneOf(Program.class);

  Units(Systemd systemd, Progress progress) {
    this.systemd = systemd;
    this.progress = progress;
    this.since = progress.host().now();
  }

  /** Stops the unit if its settings have changed, or if it keeps failing. */
  void stopIfStale(Program program, boolean changed) throws IOException, InterruptedException {
    var state = systemd.state(program.unit());
    if (!state.isStopped() && (changed || state.hasFailed())) {
      progress.step("Stopping " + program.unit() + (changed ? ", because its settings have changed" : ""));
      systemd.stop(program.unit());
      since = progress.host().now().plusSeconds(1); // a program warns when it stops; the journal is queried by seconds
    }
  }

  /** Stops the unit until {@link #start}, also across a reboot: a server without its data would start a new cluster. */
  void suspend(Program program) throws IOException, InterruptedException {
    var state = systemd.state(program.unit());
    if (state.enabled()) {
      systemd.disable(program.unit());
    }
    if (!state.isStopped()) {
      progress.step("Stopping " + program.unit());
      systemd.stop(program.unit());
      since = progress.host().now().plusSeconds(1);
    }
  }

  /** Returns false if the unit was running already. */
  boolean start(Program program) throws IOException, InterruptedException {
    var state = systemd.state(program.unit());
    boolean stopped = state.isStopped() || state.active().equals("deactivating");
    restartsBefore.put(program, stopped ? 0 : state.restarts());
    if (!state.enabled()) {
      systemd.enable(program.unit());
    }
    if (stopped) {
      systemd.start(program.unit());
    }
    progress.step(stopped ? "Started " + program.unit() : program.unit() + " is already running");
    return stopped;
  }

  /** Counts the unit's failures from now on. */
  void resetFailureCount(Program program) throws IOException, InterruptedException {
    var state = systemd.state(program.unit());
    restartsBefore.put(program, state.restarts() + (state.hasFailed() ? 1 : 0));
  }

  /** Throws a UserError with the program's own error if it keeps failing, or was stopped. */
  void check(Program program, String command) throws IOException, InterruptedException {
    var unit = program.unit();
    var state = systemd.state(unit);
    int failures = state.restarts() - restartsBefore.getOrDefault(program, 0) + (state.hasFailed() ? 1 : 0);
    if (failures >= FAILURES_MAX || state.active().equals("failed")) {
      throw new UserError(unit + " failed: " + lastError(program)
          .orElse("it has logged no error") + " (its log: journalctl -u " + unit + "; then run \"" + command
          + "\" again, or \"keelson reset\")");
    }
    // A unit that has not run yet may be waiting for the network.
    if (state.isStopped() && seenRunning.contains(program)) {
      throw new UserError(unit + " was stopped: run \"" + command + "\" again");
    }
    if (!state.isStopped()) {
      seenRunning.add(program);
    }
  }

  /** The program's last warning, error or reason for waiting, unless that is older than {@code from}. */
  Optional<String> lastWarning(Program program, Instant from) throws InterruptedException {
    var lines = systemd.lastLog(program.unit(), from.isAfter(since) ? from : since, LOG_LINES);
    return lastMessage(lines, Set.of("warn", "error", "fatal"), false);
  }

  private Optional<String> lastError(Program program) throws InterruptedException {
    return lastMessage(systemd.lastLog(program.unit(), since, LOG_LINES), Set.of("error", "fatal"), true);
  }

  /** Finds the last message of these levels in JSON log lines, or a plain line that was printed before an exit. */
  static Optional<String> lastMessage(List<String> lines, Set<String> levels, boolean orPlainLine) {
    var json = new ObjectMapper();
    Optional<String> plain = Optional.empty();
    for (var line : lines.reversed()) {
      if (line.startsWith("keelson") && line.contains(": ")) {
        return Optional.of(line.substring(line.indexOf(": ") + 2));
      }
      if (!line.startsWith("{")) {
        boolean isMessage = orPlainLine && !line.isBlank() && !Character.isWhitespace(line.charAt(0));
        plain = plain.or(() -> Optional.of(line).filter(_ -> isMessage));
        continue;
      }
      try {
        var entry = json.readTree(line);
        var message = entry.path("msg").asText();
        if (levels.contains("warn") && message.startsWith("Waiting to ")) {
          return Optional.of(entry.has("reason") ? message + ": " + entry.path("reason").asText() : message);
        }
        // Ratis warns of every pause on a slow machine, which explains no failure.
        if (levels.contains(entry.path("level").asText()) && !message.startsWith("JvmPauseMonitor")) {
          return plain.or(() -> Optional.of(message.replace('\n', ' ')));
        }
      } catch (JsonProcessingException _) {
        // The journal splits very long lines.
      }
    }
    return plain;
  }
}
