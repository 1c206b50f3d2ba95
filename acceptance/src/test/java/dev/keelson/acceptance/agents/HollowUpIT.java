package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a cluster of {@code keelson up}, with hollow nodes, which need no root. */
@Tag("install")
final class HollowUpIT {
  private static final String KEELSON = Program.keelson() + " ";

  @TempDir
  Path home;

  private final int port = Ports.row(3);
  private final String up = KEELSON + "up --nodes=1 --hollow=2 --port-base=" + port;

  private Path directory() {
    return home.resolve("my cluster");
  }

  private Ran run(String command) {
    return ThreeNodes.runningIn(directory().toString()).run("unset KUBECONFIG SUDO_UID SUDO_USER; export HOME='" + home
        + "' KEELSON_JAVA_HOME='" + System.getProperty("java.home") + "'; " + command);
  }

  private String succeeds(String command) {
    var ran = run(command);
    assertEquals(0, ran.exit(), ran::toString);
    return ran.out();
  }

  @AfterEach
  void down() {
    run(KEELSON + "down");
  }

  @Test
  void it_starts_once_resumes_with_its_settings_and_leaves_nothing() {
    assumeTrue(run("type -P kubectl").exit() == 0, "kubectl is not on the PATH");
    succeeds("kubectl config set-context work --cluster=work");
    succeeds(up + " & " + up + " && wait $!");
    assertEquals("2\n", succeeds("kubectl create configmap kept >&2 && kubectl get nodes -o name | wc -l"));

    var refused = run(KEELSON + "up --nodes=3");
    assertTrue(refused.exit() == 1 && refused.err().contains("was created with --nodes=1"), refused::toString);

    succeeds(KEELSON + "down && " + KEELSON + "down && ! pgrep -f \"$KEELSON_RUN/\" && " + KEELSON + "up");
    assertEquals("configmap/kept\n", succeeds("kubectl get configmap kept -o name"));

    succeeds(KEELSON + "down --wipe && " + KEELSON + "down --wipe");
    assertEquals("work\n", succeeds("kubectl config get-contexts -o name"));
    assertFalse(Files.exists(directory()));
  }

  @Test
  void a_taken_port_is_one_sentence_and_nothing_is_created() throws IOException {
    try (var taken = new ServerSocket(port + 2, 1, InetAddress.getLoopbackAddress())) {
      var refused = run(up);
      assertTrue(refused.exit() == 1 && refused.err().matches("keelson up: port " + taken.getLocalPort()
          + " is taken.*--port-base=\\d+\n"), refused::toString);
    }
    assertFalse(Files.exists(directory()));
  }

  @Test
  void wiping_spares_a_directory_that_has_no_cluster() throws IOException {
    var keys = Files.createDirectories(directory().resolve("pki"));
    succeeds(KEELSON + "down --wipe");
    assertTrue(Files.exists(keys));
  }
}
