package dev.keelson.acceptance.agents;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A shell that reads commands from a pipe, and keeps its variables between them. Its two outputs are merged. */
final class OpenShell implements AutoCloseable {
  private static final Duration COMMAND_MAX = Duration.ofMinutes(10);
  private static final String PRINT_END = "printf '\\n-- exit %s --\\n' $?\n";
  private static final Pattern END = Pattern.compile("\n-- exit (\\d+) --\n");

  private final Process process;
  private final Path output;
  private int consumed;

  /** Everything that it prints goes to a new file in the directory. */
  OpenShell(ProcessBuilder shell, Path directory) {
    try {
      output = Files.createTempFile(directory, ".shell-", ".log");
      process = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The command must not read the pipe, which has the next commands. */
  Ran run(String command) {
    type("{ " + command + "\n} </dev/null 2>&1; " + PRINT_END);
    await(command, text -> END.matcher(text).find());
    var text = unread();
    var end = END.matcher(text).results().findFirst().orElseThrow();
    consumed += end.end();
    return new Ran(text.substring(0, end.start()), "", Integer.parseInt(end.group(1)));
  }

  /** Starts a command in a process group of its own, and waits for its output. Only for bash. */
  void start(String command, Predicate<String> isExpected) {
    type("set -m; { " + command + "\n} </dev/null 2>&1 & set +m; started+=(-$!)\n");
    await(command, isExpected);
    run("true");
  }

  /** Terminates the command that was started last. Its children may outlive it, and print a last line. */
  void interrupt() {
    run("kill -- ${started[-1]}; wait ${started[-1]#-};"
        + " for _ in {1..50}; do kill -0 -- ${started[-1]} 2>/dev/null || break; sleep 0.2; done;"
        + " unset 'started[-1]'");
  }

  private void await(String command, Predicate<String> isDone) {
    Await.until(command, COMMAND_MAX, this::unread, () -> !process.isAlive() || isDone.test(unread()));
    if (!isDone.test(unread())) {
      throw new AssertionError("the shell has exited at " + command + ":\n" + unread());
    }
  }

  private String unread() {
    try {
      return new String(Files.readAllBytes(output), UTF_8).substring(consumed);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void type(String text) {
    try {
      process.getOutputStream().write(text.getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException _) {
      // The shell has exited. Waiting for the command reports that, with the shell's last output.
    }
  }

  @Override
  public void close() {
    type("[ -z \"$started\" ] || eval 'kill -- \"${started[@]}\"'; exit\n");
    process.onExit().completeOnTimeout(process, COMMAND_MAX.toSeconds(), TimeUnit.SECONDS).join();
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
