package dev.keelson.acceptance.kube;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A {@link Transcript}, played in a namespace of its own. What differs from run to run is masked: ages, addresses,
 * ports, random parts of names, which node it is.
 */
final class ScriptRun {
  private static final boolean REWRITE = Boolean.getBoolean("rewrite");
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** When a file is written anew, what becomes true is taken to be what is true after this. */
  private static final Duration REWRITE_WAIT = Duration.ofSeconds(4);

  private final Path file;
  private final String namespace;
  private final Map<String, String> environment;
  private final Supplier<String> evidence;

  ScriptRun(Path file, String namespace, Path kubeconfig, Path home, Supplier<String> evidence) {
    this.file = file;
    this.namespace = namespace;
    this.environment = Map.of("KUBECONFIG", kubeconfig.toString(), "HOME", home.toString());
    this.evidence = evidence;
  }

  /** Plays to the end, or fails at the first line that prints something else. */
  void play() {
    var entries = Transcript.read(file).entries();
    if (REWRITE) {
      new Transcript(file, entries.stream().map(this::recorded).toList()).write();
    } else {
      entries.forEach(this::check);
    }
  }

  private Entry recorded(Entry entry) {
    if (entry.repeats()) {
      LockSupport.parkNanos(REWRITE_WAIT.toNanos());
    }
    return entry.withAnswers(run(entry.command()), entry.others());
  }

  private void check(Entry entry) {
    long first = System.nanoTime();
    long end = first + PATIENCE.toNanos();
    long began = first;
    var actual = run(entry.command());
    while (entry.repeats() && !actual.equals(entry.answer()) && System.nanoTime() < end) {
      Await.pauseAfter(first, began);
      began = System.nanoTime();
      actual = run(entry.command());
    }
    assertEquals(String.join("\n", entry.answer()), String.join("\n", actual),
        () -> entry.place() + ": " + entry.command() + "\n" + evidence.get());
  }

  private List<String> run(String line) {
    var directory = requireNonNull(file.toAbsolutePath().getParent());
    var ended = Command.run(List.of("sh", "-c", line), environment, directory, "");
    var answer = new ArrayList<String>();
    ended.output().lines().map(this::mask).filter(text -> !text.isEmpty()).forEach(answer::add);
    if (ended.exit() != 0) {
      answer.add("exit " + ended.exit());
    }
    return answer;
  }

  private String mask(String text) {
    return text.replace(namespace, "NS")
        .replaceAll("\\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b", "UID")
        .replaceAll("\\bhollow-\\d+", "hollow-N")
        .replaceAll("\\b(10|172)\\.\\d+\\.\\d+\\.\\d+\\b", "IP")
        .replaceAll(":3[0-2]\\d{3}/TCP", ":PORT/TCP")
        .replaceAll("(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}(?![a-z0-9-])", "XXXXX")
        .replaceAll("(?<=-)[bcdfghjklmnpqrstvwxz2456789]{8,10}(?![a-z0-9])", "HASH")
        .replaceAll("(?<!cpu: )\\b\\d+(ms|s|m\\d+s|m|h|h\\d+m)(?![a-z0-9])", "AGE")
        .replaceAll("AGE \\(x\\d+ over AGE\\)", "AGE")
        .replaceAll("[A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d [+]0000", "TIME")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ", "TIME")
        .replaceAll("(?<=hollow://|sha256:)[0-9a-f]{64}", "ID")
        .replaceAll("[ \\t]+", " ")
        .strip();
  }
}
