package dev.keelson.agent.linux.tool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.NetworkNamespace;
import dev.keelson.base.worker.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs programs, and blocks until they have finished. Immutable; the callers are virtual threads. */
public final class Tools {
  /** Runs programs in the namespaces of this process. */
  public static final Tools HOST = new Tools(List.of());

  private static final int OUTPUT_CHARS_MAX = 600;
  /** Long, because the rules of a large cluster can take minutes on a busy machine. */
  private static final int TIMEOUT_MINUTES = 5;
  /** {@code ip} prints this, and still succeeds, if something has changed while the kernel was listing it. */
  private static final String INTERRUPTED_DUMP = "Dump was interrupted";
  private static final int DUMPS_MAX = 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<String> prefix;
  private final Duration timeout;
  private final Optional<String> namespace;

  private record Printed(String output, String errors) {}

  private interface OutputReader {
    String read(InputStream stream) throws IOException;
  }

  /** @param prefix the words before every command line, for example to enter another namespace */
  Tools(List<String> prefix) {
    this(prefix, Duration.ofMinutes(TIMEOUT_MINUTES));
  }

  Tools(List<String> prefix, Duration timeout) {
    this(prefix, timeout, Optional.empty());
  }

  private Tools(List<String> prefix, Duration timeout, Optional<String> namespace) {
    this.prefix = prefix;
    this.timeout = timeout;
    this.namespace = namespace;
  }

  /** Returns a runner for the network namespace that {@code ip netns} knows by this name. */
  public static Tools inNamespace(String name) {
    return new Tools(List.of("ip", "netns", "exec", name), Duration.ofMinutes(TIMEOUT_MINUTES), Optional.of(name));
  }

  /** Returns a copy that passes each command line to the program {@code wrapper}. */
  Tools wrappedBy(String... wrapper) {
    return new Tools(Stream.concat(Stream.of(wrapper), prefix.stream()).toList(), timeout, namespace);
  }

  /** Runs Java code in the programs' network namespace, to which sockets and /proc/sys/net belong. */
  public <T> T runInNamespace(NetworkNamespace.Work<T> work) throws IOException {
    if (namespace.isEmpty()) {
      return work.run();
    }
    try (var other = NetworkNamespace.open(Path.of("/run/netns", namespace.get()))) {
      return other.runInside(work);
    }
  }

  /** Returns a copy with another time limit for each program. */
  public Tools withTimeout(Duration limit) {
    return new Tools(prefix, limit, namespace);
  }

  /**
   * Runs a program and returns its standard output. Only a failure has its errors. A program that does not finish in
   * time is killed, and counts as failed.
   */
  public String run(String... command) throws ToolFailure, InterruptedException {
    return runWithInput("", command);
  }

  /**
   * Runs a program that only lists something as JSON. An interrupted listing may lack entries, so it is repeated. Other
   * warnings are ignored.
   */
  public JsonNode readJson(String... command) throws IOException, InterruptedException {
    for (int dump = 0; dump < DUMPS_MAX; dump++) {
      var printed = execute("", Tools::read, command);
      if (!printed.errors().contains(INTERRUPTED_DUMP)) {
        return JSON.readTree(printed.output());
      }
    }
    throw new IOException(String.join(" ", command) + " was interrupted by changes " + DUMPS_MAX + " times");
  }

  /** Like {@link #run}, with {@code input} on the program's standard input. */
  public String runWithInput(String input, String... command) throws ToolFailure, InterruptedException {
    return execute(input, Tools::read, command).output();
  }

  /** Runs commands of {@code ip} or {@code bridge} with one program, and fails afterwards if one has failed. */
  public void runBatch(String program, List<String> commands) throws ToolFailure, InterruptedException {
    if (!commands.isEmpty()) {
      runWithInput(String.join("\n", commands) + "\n", program, "-force", "-batch", "-");
    }
  }

  /** Runs a program, and returns only some lines of its output, so that a long listing needs little memory. */
  public String readLines(Predicate<String> wanted, String... command) throws ToolFailure, InterruptedException {
    return execute("", stream -> readSome(stream, wanted), command).output();
  }

  private Printed execute(String input, OutputReader reader, String... command)
      throws ToolFailure, InterruptedException {
    var process = start(new ProcessBuilder(), command);
    var overdue = new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var _ = overdue.thenAccept(timedOut -> {
      if (timedOut) {
        kill(process.toHandle());
      }
    });
    try {
      // Write on another thread: a program that fills its output before reading all input would deadlock.
      Threads.start("input of " + command[0], () -> write(process.getOutputStream(), input));
      var errors = Threads.submit("errors of " + command[0], () -> read(process.getErrorStream()));
      var printed = new Printed(reader.read(process.getInputStream()), errors.get());
      int code = process.waitFor();
      if (code != 0) {
        var end = overdue.isDone() ? " was killed after " + timeout.toSeconds() + " s" : " exited with code " + code;
        throw new ToolFailure(String.join(" ", command) + end + ": " + truncate(printed.errors() + printed.output()));
      }
      return printed;
    } catch (IOException | ExecutionException broken) {
      throw broken instanceof ToolFailure failure ? failure : new ToolFailure(String.join(" ", command), broken);
    } finally {
      overdue.complete(false);
      process.destroy();
    }
  }

  /** Kills the process and its descendants, which would keep its output open. */
  private static void kill(ProcessHandle process) {
    var children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /** Starts a program and does not wait for it. Its errors are part of its output. */
  public Process start(String... command) throws ToolFailure {
    return start(new ProcessBuilder().redirectErrorStream(true), command);
  }

  private Process start(ProcessBuilder builder, String... command) throws ToolFailure {
    var words = new ArrayList<>(prefix);
    words.addAll(List.of(command));
    try {
      return builder.command(words).start();
    } catch (IOException missing) {
      throw new ToolFailure("cannot run " + words.getFirst() + ", is it installed? " + missing.getMessage(), missing);
    }
  }

  private static String read(InputStream stream) throws IOException {
    return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
  }

  private static String readSome(InputStream stream, Predicate<String> wanted) throws IOException {
    var lines = new StringBuilder();
    var reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
    for (var line = reader.readLine(); line != null; line = reader.readLine()) {
      if (wanted.test(line)) {
        lines.append(line).append('\n');
      }
    }
    return lines.toString();
  }

  private static void write(OutputStream stream, String input) {
    try (stream) {
      stream.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // The program has exited without reading all input; its exit code shows why.
    }
  }

  private static String truncate(String output) {
    var text = output.strip();
    return text.length() <= OUTPUT_CHARS_MAX ? text : text.substring(0, OUTPUT_CHARS_MAX) + " ...";
  }
}
