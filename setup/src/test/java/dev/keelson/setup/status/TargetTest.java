package dev.keelson.setup.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TargetTest {
  private static final Target.Kubeconfigs LOCAL = Target.Kubeconfigs.of(Path.of("/proc/self/status"));

  @TempDir
  Path root;

  private MachineLayout layout() {
    return new MachineLayout(root);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  @Test
  void the_installation_comes_before_the_local_cluster_and_that_before_the_variable() throws IOException {
    var variable = Map.of("KUBECONFIG", ":/missing:/proc/self/stat");
    assertEquals(Target.Kubeconfigs.of(Path.of("/proc/self/stat")), Target.find(layout(), Optional::empty, variable));
    assertEquals(LOCAL, Target.find(layout(), () -> Optional.of(LOCAL), variable));
    write(layout().agentPki().resolve("server-0.kubeconfig"), "");
    assertEquals(Target.Node.class, Target.find(layout(), () -> Optional.of(LOCAL), variable).getClass());
    write(layout().adminKubeconfig(), "");
    assertEquals(Target.Server.class, Target.find(layout(), () -> Optional.of(LOCAL), variable).getClass());
  }

  @Test
  void a_machine_without_a_cluster_is_told_how_to_get_one() {
    var error = assertThrows(UserError.class, () -> Target.find(layout(), Optional::empty, Map.of()));
    assertTrue(String.valueOf(error.getMessage()).startsWith("there is no cluster on this machine; create one"));
  }

  @Test
  void paths_are_salvaged_from_a_broken_configuration() throws IOException {
    write(layout().config(), "server:\r\n  data-dir: \"/srv/store\" # big disk\r\n  [oops\r\nagent:\r\n  port: 1\r\n");
    write(layout().dropIns().resolve("10-disk.yaml"), "agent:\n  data-dir: /srv/node\n");
    assertThrows(UserError.class, () -> Installation.read(layout()));
    var salvaged = Installation.salvage(layout());
    assertEquals(Path.of("/srv/store/pki/admin.conf"), salvaged.adminKubeconfig());
    assertEquals(Path.of("/srv/node"), salvaged.agentData());
  }
}
