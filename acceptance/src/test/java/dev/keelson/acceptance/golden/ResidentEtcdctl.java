package dev.keelson.acceptance.golden;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Our etcdctl in a process that stays, for command lines that need neither a shell nor a process of their own: starting
 * Java for each of them takes far longer than what they do. {@link CommandLoop} runs in that process.
 */
final class ResidentEtcdctl implements AutoCloseable {
  /** Characters and quotes of which the shell makes nothing else. */
  private static final String WORD = "(?:[\\w./:=,@%+-]|'[^']*'|\"[^\"$`\\\\]*\")+";

  private static final Pattern WORDS = Pattern.compile(WORD);
  private static final Pattern PLAIN = Pattern.compile("etcdctl(?: +" + WORD + ")*");
  private static final Pattern QUOTES = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

  /** These start other programs, which write where their parent does, or switch off a terminal's echo. */
  private static final Pattern WITH_CHILDREN =
      Pattern.compile("\\b(?:backup|elect|exec-watch|lock|make-mirror|snapshot|watch|user (?:add|passwd))\\b");

  private final List<String> start;
  private final Path home;
  private final ScheduledExecutorService watchdog =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private @Nullable Process process;

  /**
   * Starts when it is first needed.
   *
   * @param etcdctl the product's launcher, whose jars are beside it
   * @param home where it works
   */
  ResidentEtcdctl(Path etcdctl, Path home) {
    var jars = etcdctl.resolveSibling("../lib/*").normalize();
    this.start = List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--sun-misc-unsafe-memory-access=allow", "-cp",
        jars + ":" + ownClasses(), CommandLoop.class.getName());
    this.home = home;
  }

  private static Path ownClasses() {
    try {
      return Path.of(CommandLoop.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /**
   * Whether it answers as a process of its own would, and a shell would do no more than to split the words.
   *
   * @param command the line's, with what it stands for
   */
  static boolean canRun(Line line, String command) {
    return line.manner() == Line.Manner.PLAIN && line.ending() instanceof Line.Ending.Own
        && PLAIN.matcher(command).matches() && !WITH_CHILDREN.matcher(command).find();
  }

  /** @param command one that it {@link #canRun} */
  Outcome run(String command, List<String> input, Map<String, String> environment) {
    var words = WORDS.matcher(command).results().skip(1).map(MatchResult::group)
        .map(word -> QUOTES.matcher(word).replaceAll("$1$2")).toList();
    var running = running();
    var late = watchdog.schedule(running::destroyForcibly, CommandRun.LIMIT.toSeconds(), TimeUnit.SECONDS);
    try {
      var request = new DataOutputStream(running.getOutputStream());
      request.write(words.size());
      for (var word : words) {
        request.writeUTF(word);
      }
      request.writeUTF(environment.getOrDefault("ETCDCTL_API", ""));
      request.writeUTF(environment.getOrDefault("ETCDCTL_ENDPOINTS", ""));
      request.writeUTF(String.join("", input.stream().map(line -> line + "\n").toList()));
      request.flush();
      var answer = new DataInputStream(running.getInputStream());
      int exit = answer.readInt();
      return new Outcome(lines(answer), lines(answer), "exit " + exit);
    } catch (EOFException ended) {
      running.destroyForcibly();
      process = null;
      return new Outcome(List.of(), List.of(), Outcome.CUT_SHORT);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot run " + command, failed);
    } finally {
      late.cancel(false);
    }
  }

  private static List<String> lines(DataInputStream answer) throws IOException {
    return new String(answer.readNBytes(answer.readInt()), StandardCharsets.UTF_8).lines().toList();
  }

  private Process running() {
    if (process == null || !process.isAlive()) {
      var builder = new ProcessBuilder(start).directory(home.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
      builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL"));
      try {
        process = builder.start();
      } catch (IOException failed) {
        throw new UncheckedIOException("cannot start our etcdctl", failed);
      }
    }
    return process;
  }

  @Override
  public void close() {
    watchdog.shutdownNow();
    if (process != null) {
      process.destroyForcibly();
    }
  }
}
