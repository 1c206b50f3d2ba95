package dev.keelson.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** lib/upgrade.sh with tiny packages, on the machine of upgrade-machine.sh. */
final class UpgradeScriptTest {
  private final Path root;

  UpgradeScriptTest(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
  }

  private String run(String kind, String commands) throws IOException, InterruptedException {
    assumeTrue(!kind.equals("deb") || Files.exists(Path.of("/usr/bin/dpkg")), "needs dpkg");
    var builder = new ProcessBuilder("sh", "-c", "umask 022; . src/test/resources/upgrade-machine.sh; " + commands);
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", root + "/fake:/usr/bin:/bin", "DPKG_ROOT", root.toString(),
        "kind", kind, "sources", Path.of("src/main/package").toAbsolutePath().toString()));
    var process = builder.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  private static void assertLines(String output, String... patterns) {
    for (var pattern : patterns) {
      assertTrue(output.lines().anyMatch(line -> line.matches(pattern)), pattern + " is not in:\n" + output);
    }
  }

  private static void assertSettled(String output, String state, String version, String message) {
    assertLines(output, "state=" + state, "version=" + version, "running=" + version, "message=" + message,
        "obstacle=", "units=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deb", "archive"})
  void the_previous_version_outlasts_a_failed_upgrade_and_is_used_up_by_a_rollback(String kind) throws Exception {
    assertSettled(run(kind, "set_up; fetch 2.0; upgrade check; order a 2.0; outcome"), "DONE", "2.0", "installed 2.0");
    assertLines(run(kind, "fetch 3.0 'exit 1'; order b 3.0; outcome"), "version=2.0", "previous=1.0");
    var output = run(kind, "order c 1.0 previous; order c 1.0 previous; outcome");
    assertSettled(output, "DONE", "1.0", "installed 1.0");
    assertFalse(output.contains("previous="), output);
    assertEquals("dpkg\n", run(kind, "upgrade forget; ls var/lib"));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      deb,     echo no Java; exit 1,       :,      does not start.*no Java
      archive, echo no Java; exit 1,       :,      does not start.*no Java
      deb,     [ $1 != agent ] || exit 1,  :,      keelson-agent keeps exiting .no such class
      deb,     :,                          exit 1, dpkg exited with code 1
      archive, :,                          exit 1, install.sh exited with code 1
      """)
  void a_broken_package_is_undone(String kind, String launcher, String scripts, String reason) throws Exception {
    assertSettled(run(kind, "set_up; fetch 2.0 '" + launcher + "' '" + scripts + "'; order a 2.0; outcome"),
        "FAILED", "1.0", "version 2.0 failed: .*" + reason + ".*; returned to 1.0");
  }

  @Test
  void a_version_that_runs_but_is_not_healthy_is_undone() throws Exception {
    assertSettled(run("archive", """
        set_up; fetch 2.0 '[ $1 != await-healthy ] || { echo no API; exit 1; }'
        export KEELSON_UPGRADE_TIMEOUT=2; order a 2.0; outcome"""), "FAILED", "1.0", ".*no API.*returned to 1.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deb", "archive"})
  void an_interrupted_installation_is_repeated_once(String kind) throws Exception {
    var cut = " : 'if rm $DPKG_ROOT/cut; then kill -9 $UNIT $PPID; fi'; touch cut; ";
    assertLines(run(kind, "set_up; fetch 2.0" + cut + "order a 2.0; cat $work/state"), "state=INSTALLING");
    assertSettled(run(kind, "touch cut; run_unit; run_unit; outcome"), "FAILED", "1.0", ".*interrupted twice.*");
    assertSettled(run(kind, "fetch 2.0" + cut + "order b 2.0; run_unit; outcome"), "DONE", "2.0", "installed 2.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deb", "archive"})
  void nothing_is_restarted_if_the_package_cannot_be_unpacked(String kind) throws Exception {
    assertLines(run(kind, "set_up; fetch 2.0; truncate -s 2000 $work/fetched/package; order a 2.0; outcome"),
        "state=FAILED", "message=.*nothing was changed", "version=1.0", "obstacle=", "running=");
  }

  @Test
  void an_archive_returns_without_space_for_a_second_copy() throws Exception {
    assertSettled(run("archive", """
        set_up; fetch 2.0 'ln -sf /bin/false $DPKG_ROOT/fake/cp; exit 1'; order a 2.0; outcome"""),
        "FAILED", "1.0", ".*returned to 1.0");
  }

  @Test
  void a_version_that_hangs_is_undone() throws Exception {
    assertSettled(run("archive", """
        set_up; fetch 2.0 '/bin/sleep 60'; export KEELSON_UPGRADE_TIMEOUT=2; order a 2.0; outcome"""),
        "FAILED", "1.0", ".*keelson timed out; returned to 1.0");
  }

  @Test
  void an_edited_conffile_survives_a_return_and_the_next_upgrade() throws Exception {
    assertLines(run("deb", """
        set_up; echo edited >etc/settings
        fetch 2.0 'exit 1'; order a 2.0; fetch 3.0; order b 3.0; outcome; cat etc/settings"""),
        "version=3.0", "edited");
  }

  @Test
  void missing_dependencies_a_hold_and_a_process_outside_the_units_are_named() throws Exception {
    assertLines(run("deb", """
        set_up; fetch 2.0 : : 'a | keelson (>= 1.0), b, keelson (>> 1.0)'; upgrade check || echo refused
        echo keelson hold | dpkg --set-selections; upgrade describe 7; upgrade describe 8"""),
        "the package depends on b, keelson .>> 1.0., which .*", "refused", "obstacle=.*on hold.*", "obstacle=.*unit.*");
  }

  @Test
  void nothing_changes_while_another_program_holds_the_lock_of_dpkg() throws Exception {
    run("deb", "set_up; fetch 2.0");
    try (var file = FileChannel.open(root.resolve("var/lib/dpkg/lock-frontend"), StandardOpenOption.WRITE);
        var _ = file.lock()) {
      assertLines(run("deb", "export KEELSON_UPGRADE_TIMEOUT=1; order a 2.0; outcome"),
          "state=FAILED", "message=.*lock.*nothing was changed", "version=1.0", "running=");
    }
  }
}
