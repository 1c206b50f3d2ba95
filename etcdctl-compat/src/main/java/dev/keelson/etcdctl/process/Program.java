package dev.keelson.etcdctl.process;

import dev.keelson.base.GoQuote;
import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import java.io.File;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A program to run with the variables and open files of etcdctl's caller. A failed start is a {@link Failure}. Only the
 * creating thread uses an instance.
 */
public final class Program {
  private final List<String> argv;
  private final Caller caller;
  private final Map<String, String> environment;
  private boolean readsInput = true;

  public Program(List<String> argv, Terminal terminal) {
    this.argv = argv;
    caller = Caller.of(terminal.environment());
    environment = new LinkedHashMap<>(caller.environment());
  }

  public Program variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Sets a variable unless the caller has set it. */
  public Program defaultVariable(String name, String value) {
    environment.putIfAbsent(name, value);
    return this;
  }

  /** Connects its standard input to /dev/null. */
  public Program withoutInput() {
    readsInput = false;
    return this;
  }

  public ExitStatus run() {
    return new ExitStatus(Posix.await(spawn()));
  }

  /** Starts the program without waiting for it. The thread "reaper" collects its exit status. */
  public void start() {
    int pid = spawn();
    Threads.startPlatform("reaper", () -> Posix.await(pid));
  }

  private int spawn() {
    var file = executable();
    var variables = environment.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    if (variables.stream().anyMatch(each -> each.indexOf(0) >= 0)) {
      throw Failure.error("exec: environment variable contains NUL");
    }
    try {
      return Posix.spawn(file, argv, variables, ownDescriptors(), readsInput);
    } catch (IOException failed) {
      throw Failure.error("fork/exec " + file + ": " + failed.getMessage());
    }
  }

  /** Java does not mark its jars and sockets as close-on-exec. */
  private int[] ownDescriptors() {
    return Stream.of(Objects.requireNonNullElse(new File("/proc/self/fd").list(), new String[0]))
        .filter(each -> !caller.descriptors().contains(each)).mapToInt(Integer::parseInt).toArray();
  }

  private String executable() {
    var name = argv.getFirst();
    if (name.contains("/")) {
      return name;
    }
    var error = "exec: " + GoQuote.quote(name) + ": ";
    var found = Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
        .map(directory -> (directory.isEmpty() ? "." : directory) + "/" + name)
        .filter(Posix::isExecutableFile).findFirst()
        .orElseThrow(() -> Failure.error(error + "executable file not found in $PATH"));
    if (!found.startsWith("/")) {
      throw Failure.error(error + "cannot run executable found relative to current directory");
    }
    return found;
  }
}
