package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs commands of bash on one machine.
 *
 * @param prefix the words that run a command there
 * @param patience how long a command may take, and how long a condition may take to become true
 */
record Shell(String name, List<String> prefix, Map<String, String> environment, Duration patience) {
  private static final String LOGS = """
      journalctl --no-pager -o cat -n 25 -u keelson-server
      journalctl --no-pager -o cat -n 25 -u keelson-agent
      journalctl --no-pager -o cat -n 25 -u keelson-upgrade
      journalctl --no-pager -o cat -n 25 -u keelson-etcd
      grep -s 'level=[we]\\|leaked' /var/lib/keelson-agent/containerd.log | tail -n 25 | cut -c 1-400""";

  /** A shell in which these commands run before each script. */
  Shell after(String commands) {
    var words = new ArrayList<>(prefix);
    words.addAll(List.of("bash", "-ec", commands + "\nexec \"$@\"", "bash"));
    return new Shell(name, words, environment, patience);
  }

  /** Starts a program that runs until the caller ends it. */
  Process start(Path log, String... command) {
    var words = new ArrayList<>(prefix);
    words.addAll(List.of(command));
    var builder = new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    try {
      return builder.start();
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot start " + words, failed);
    }
  }

  /** Stops at the first command that fails. */
  Ran run(String script) {
    var words = new ArrayList<>(prefix);
    words.addAll(List.of("bash", "-eo", "pipefail", "-c", script));
    var builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    return Ran.of(builder, patience, name + ": " + script);
  }

  /** Returns the standard output. */
  String succeeds(String script) {
    var ran = run(script);
    assertEquals(0, ran.exit(), () -> name + ": " + script + " failed with " + ran + logs());
    return ran.out();
  }

  /** The last line of the standard error has the phrase, and there is no stack trace. */
  void refuses(String phrase, String script) {
    var ran = run(script);
    assertNotEquals(0, ran.exit(), ran::toString);
    assertTrue(ran.err().strip().lines().toList().getLast().contains(phrase) && !ran.err().contains("\tat "),
        () -> "no sentence with \"" + phrase + "\": " + ran);
  }

  /** Until the script succeeds and prints this text, apart from white space around it. */
  void until(String text, String script) {
    await(new Expectation(script, Expectation.Kind.PRINTS, text));
  }

  /** Until the script succeeds and prints a page or a table that contains the phrase. */
  void untilContains(String phrase, String script) {
    await(new Expectation(script, Expectation.Kind.CONTAINS, phrase));
  }

  void await(Expectation expected) {
    Await.until(name + ": " + expected, patience.dividedBy(2), this::logs, () -> {
      var ran = run(expected.command());
      assertTrue(expected.isMetBy(ran.exit(), ran.out(), ran.err()), ran::toString);
      return true;
    });
  }

  String containerdPid() {
    return succeeds("cat /run/keelson/containerd/containerd.pid");
  }

  /** For the message of a failure, because a machine is deleted with its logs after the tests. */
  String logs() {
    return name.matches("m\\d") ? "\nlogs:\n" + run(LOGS).out() : "";
  }
}
