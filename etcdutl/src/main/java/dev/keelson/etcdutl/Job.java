package dev.keelson.etcdutl;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * One run of a command.
 *
 * @param forEtcdctl whether it was invoked through etcdctl, which had these commands until 3.5 and prints less
 */
record Job(Arguments arguments, Terminal terminal, boolean forEtcdctl) {
  /** Returns the single argument, a file name. */
  String file(String command) {
    List<String> words = arguments.words();
    if (words.size() != 1) {
      throw Failure.badArguments(command + " requires exactly one argument");
    }
    return words.getFirst();
  }

  /** Returns how long to wait for the lock on etcd's database. etcdctl has no flag for it, and does not wait. */
  Duration lockTimeout() {
    return forEtcdctl ? Duration.ofNanos(1) : arguments.duration("timeout");
  }

  /** Returns the value of a flag, unless it is empty. */
  Optional<Path> path(String flag) {
    return Optional.of(arguments.text(flag)).filter(text -> !text.isEmpty()).map(Path::of);
  }

  /** Logs a line in the format of etcd's tools. */
  void log(String message, String key, Object value) {
    log(message, "\"" + key + "\": \"" + value + "\"");
  }

  /** @param fields the members of a JSON object */
  void log(String message, String fields) {
    var now = SystemTime.CLOCK.instant().truncatedTo(ChronoUnit.SECONDS);
    terminal.printError(now + "\tinfo\t" + message + "\t{" + fields + "}");
  }
}
