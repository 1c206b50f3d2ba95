package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.function.Executable;

/** Types the commands of a transcript into the shells that a learner has open, and checks their output. */
final class TutorialPlayer implements AutoCloseable {
  /** Notes that select the shell. Without one, a command runs in the lab itself. */
  static final String IN_NODE = "in the node";
  static final String IN_ETCD = "in the etcd container";

  static final String INTERRUPTED = "until interrupted";
  private static final String IN_TERMINAL = "in a terminal";
  private static final String IN_BACKGROUND = "in the background";
  private static final String CGROUP_V1 = "with cgroup v1";
  private static final String CGROUP_V2 = "with cgroup v2";
  static final Set<String> NOTES =
      Set.of(IN_NODE, IN_ETCD, IN_TERMINAL, INTERRUPTED, IN_BACKGROUND, CGROUP_V1, CGROUP_V2);

  private static final Duration CHANGE_MAX = Duration.ofSeconds(Long.getLong("keelson.nodes.wait", 300));
  private static final String OTHER_CGROUPS =
      Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers")) ? CGROUP_V1 : CGROUP_V2;

  private final Function<String, ProcessBuilder> launcher;
  private final Path directory;
  private final Map<String, OpenShell> shells = new LinkedHashMap<>();

  /**
   * @param launcher starts the shell for a note, or for an empty text the lab's
   * @param directory the learner's working directory
   */
  TutorialPlayer(Function<String, ProcessBuilder> launcher, Path directory) {
    this.launcher = launcher;
    this.directory = directory;
  }

  /** Goes on after a wrong output, so that one run shows all of them. A wait that fails ends the section. */
  void play(Section section) {
    var checks = new ArrayList<Executable>();
    try {
      section.entries().stream().filter(entry -> !entry.notes().contains(OTHER_CGROUPS))
          .forEach(entry -> play(entry, checks));
    } catch (AssertionError late) {
      assertAll(checks); // an earlier failure is the likely cause
      throw late;
    }
    assertAll(checks);
  }

  private void play(Entry entry, List<Executable> checks) {
    var shell = shells.computeIfAbsent(entry.notes().stream().filter(Set.of(IN_NODE, IN_ETCD)::contains).findFirst()
        .orElse(""), this::open);
    var expected = ExpectedOutput.of(entry.answer());
    var command = command(entry);
    if (entry.notes().contains(IN_BACKGROUND)) {
      shell.start(command, expected::isIn);
    } else if (entry.notes().contains(INTERRUPTED)) {
      try {
        shell.start(command, expected::isIn);
      } finally {
        shell.interrupt();
      }
    } else if (entry.repeats()) {
      Await.until(entry.place() + ": " + entry.command(), CHANGE_MAX, this::evidence, () -> {
        check(entry, expected, shell.run(command));
        return true;
      });
    } else {
      var ran = shell.run(command);
      checks.add(() -> check(entry, expected, ran));
    }
  }

  private static void check(Entry entry, ExpectedOutput expected, Ran ran) {
    assertTrue(ran.exit() == expected.exit() && expected.isIn(ran.out()), () -> "%s: %s\nmust print\n%s\nbut had %s"
        .formatted(entry.place(), entry.command(), String.join("\n", entry.answer()), ran));
  }

  private static String command(Entry entry) {
    var command = !entry.notes().contains(IN_TERMINAL) ? entry.command()
        : "SHELL=/bin/bash TERM=xterm COLUMNS=200 LINES=60 script -qec '" + entry.command().replace("'", "'\\''")
            + "' /dev/null";
    return entry.input().isEmpty() ? command
        : "{ " + command + "; } <<'INPUT'\n" + String.join("\n", entry.input()) + "\nINPUT";
  }

  /** All variables are exported, because a command in a terminal runs in another shell. */
  private OpenShell open(String place) {
    var shell = new OpenShell(launcher.apply(place), directory);
    var first = shell.run("set -a; no_proxy='*' NO_PROXY='*'" + (place.isEmpty() ? "; cd '" + directory + "'" : ""));
    assertEquals(0, first.exit(), first::toString);
    return shell;
  }

  private String evidence() {
    return shells.computeIfAbsent("", this::open).run("kubectl get pods -A -o wide; kubectl get events | tail").out();
  }

  @Override
  public void close() {
    List.copyOf(shells.values()).reversed().forEach(OpenShell::close);
  }
}
