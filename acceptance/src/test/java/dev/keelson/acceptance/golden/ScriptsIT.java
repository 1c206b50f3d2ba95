package dev.keelson.acceptance.golden;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Our etcdctl in shell scripts: the commands that it runs, and its exit codes. The server is a real etcd. */
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ScriptsIT {
  private final Cluster cluster =
      Cluster.start(Program.reference(), 1, "--heartbeat-interval=10", "--election-timeout=100");
  private final String ours = Program.ours().executable().resolveSibling("etcdctl").toString();

  @TempDir Path home;

  @AfterAll
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', quoteCharacter = '~', textBlock = """
      café       # $0 lock l -- printf '%s,' $'caf\\351' '' '*'
      é          # $0 lock $'\\351' -- sh -c 'echo ${ETCD_LOCK_KEY%/*}'
      ran        # ln -sf /bin/echo $'\\351'; $0 lock l ./$'\\351' ran
      a.b=é      # env -u PWD a.b=$'\\351' home=1 me=2 LC_ALL= $0 lock l env | grep -av ^ETCD_LOCK | sort
      a.b=1      # env KEELSON_QUICK=no a.b=1 cache=2 $0 lock l env | grep -v ^ETCD_LOCK | sort
      120001     # big=$(printf %120000s) $0 lock l printenv big | wc -c
      outer      # ETCD_LOCK_KEY=outer $0 lock l printenv ETCD_LOCK_KEY
      piped      # $0 lock l cat <(echo piped)
      7          # $0 lock l ls /proc/self/fd 7</dev/null
      SigIgn     # trap '' HUP QUIT PIPE USR1; $0 lock l -- grep -e SigBlk -e SigIgn /proc/self/status | cut -c -8,18-
      not found  # mkdir -p folder; PATH=$PWD:$PATH $0 lock l folder
      format     # echo true >text; chmod +x text; $0 lock l ./text
      denied     # $0 lock l /etc/passwd
      café       # etcdctl put w v; $0 watch w --rev=1 -- sh -c $'echo caf\\351; exit 130' | tail -n 1
      /dev/null  # etcdctl put w v; : | $0 watch w --rev=1 -- sh -c 'readlink /proc/$$/fd/0; kill -1 $$' | tail -1
      """)
  void a_command_gets_what_it_gets_from_the_go_program(String expectedPart, String script) throws Exception {
    var expected = run("etcdctl", script);
    assertTrue(expected.contains(expectedPart), expected);
    assertEquals(expected, run(ours, script));
  }

  /** Debian's etcdctl 3.4 is older than these: the exit codes of 3.5, and the limit that newer Go versions restore. */
  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      exit 7          # Error: exit status 7 7
      exit 143        # Error: exit status 143 143
      kill -TERM $$   # Error: signal: terminated 255
      ulimit -Sn      # 500 0
      """)
  void lock_exits_with_the_code_of_its_command_and_is_released(String command, String expected) throws Exception {
    var script =
        "ulimit -Sn 500; $0 lock --ttl=600 code -- sh -c '" + command + "'; echo $?; etcdctl get --prefix code/";
    assertEquals(expected, run(ours, script).replace('\n', ' ').strip());
  }

  @Test
  void after_waiting_the_revision_is_that_of_the_acquisition() throws Exception {
    var script = """
        revision() { etcdctl "$@" -w fields | sed -n 's/"Revision" : //p'; }
        held=$(revision put queue/holder '')
        $0 lock queue printenv ETCD_LOCK_REV >acquired &
        etcdctl watch --prefix queue/ --rev=$((held + 1)) -- false &>/dev/null
        released=$(revision del queue/holder)
        wait
        echo $(($(<acquired) - released))
        """;
    assertEquals("0\n", run("etcdctl", script));
    assertEquals("0\n", run(ours, script));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "$0 put k v", "$0 version", "ETCDCTL_API=2 $0 --version", "${0%ctl}utl version",
      "printf %99999s | etcdctl put big >/dev/null; $0 get big -w json"})
  void output_to_a_full_disk_is_an_error(String script) throws Exception {
    assertEquals("Error: failed to write the output: No space left on device\nexit 1",
        run(ours, script + " >/dev/full"));
  }

  private String run(String etcdctl, String script) throws IOException, InterruptedException {
    var process = new ProcessBuilder("timeout", "" + CommandRun.LIMIT.toSeconds(), "env", "-i",
        "KEELSON_JAVA_HOME=" + System.getProperty("java.home"), "PATH=" + System.getenv("PATH"),
        "ETCDCTL_DIAL_TIMEOUT=60s", "ETCDCTL_COMMAND_TIMEOUT=60s", "ETCDCTL_ENDPOINTS=" + cluster.endpoints(),
        "bash", "-o", "pipefail", "-c", script, etcdctl)
        .directory(home.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    return process.waitFor() == 0 ? output : output + "exit " + process.exitValue();
  }
}
