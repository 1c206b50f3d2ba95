package dev.keelson.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package's scripts, with their paths moved into a directory, and programs that only record their calls. */
final class UpgradeBackupTest {
  private static final List<String> BACKUP_THEN_RESTART = List.of("backup save --before-upgrade", "restart");

  private final Path root;

  UpgradeBackupTest(@TempDir Path root) throws IOException {
    this.root = root;
    script("usr/lib/keelson/lib/system.sh", moved("system.sh"));
    script("prerm", moved("debian/prerm.sh"));
    script("usr/lib/keelson/lib/train.sh", "#!/bin/sh\n");
    script("usr/lib/keelson/bin/keelson", "#!/bin/sh\necho \"$*\" >>calls; [ ! -e full ]\n");
    script("bin/getent", "#!/bin/sh\n");
    script("bin/systemctl", "#!/bin/sh\ncase $* in *restart*keelson-server*) echo restart >>calls ;; esac\n");
    script("etc/keelson/config.yaml", "");
    Files.createDirectories(root.resolve("run/systemd/system"));
  }

  private String moved(String name) throws IOException {
    return Files.readString(Path.of("src/main/package", name))
        .replaceAll("(?<=[ =])/(etc|run|usr/lib|usr/sbin)/", root + "$0");
  }

  private void script(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.setPosixFilePermissions(
        Files.writeString(root.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
  }

  /** Calls the scripts in dpkg's order. */
  private String upgrade(int exit, String before) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", "-c", before + " && usr/lib/keelson/lib/system.sh upgraded")
        .directory(root.toFile()).redirectErrorStream(true);
    builder.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
    builder.environment().put("KEELSON_AOT", "off");
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exit, process.waitFor(), output);
    return output;
  }

  private List<String> calls() throws IOException {
    var calls = Files.readAllLines(root.resolve("calls"));
    Files.delete(root.resolve("calls"));
    return calls;
  }

  @Test
  void one_backup_precedes_the_restart_also_if_the_old_release_took_none() throws Exception {
    upgrade(0, "./prerm upgrade");
    assertEquals(BACKUP_THEN_RESTART, calls());
    upgrade(0, "true");
    assertEquals(BACKUP_THEN_RESTART, calls());
  }

  @Test
  void a_failed_backup_stops_the_upgrade_unless_it_is_turned_off() throws Exception {
    Files.createFile(root.resolve("full"));
    var output = upgrade(1, "{ ./prerm upgrade || ./prerm failed-upgrade; }");
    assertTrue(output.contains("nothing was upgraded"), output);
    assertEquals(BACKUP_THEN_RESTART.subList(0, 1), calls());
    upgrade(0, "export KEELSON_BACKUP=off; ./prerm upgrade");
    assertEquals(List.of("restart"), calls());
  }

  @Test
  void under_dpkg_the_local_policy_can_forbid_the_restart() throws Exception {
    script("usr/sbin/policy-rc.d", "#!/bin/sh\n[ \"$*\" != 'keelson-server.service restart' ] || exit 101\n");
    var output = upgrade(0, "export DPKG_MAINTSCRIPT_PACKAGE=keelson");
    assertTrue(output.contains("run: systemctl restart keelson-server.service"), output);
    assertEquals(BACKUP_THEN_RESTART.subList(0, 1), calls());
    script("usr/sbin/policy-rc.d", "#!/bin/sh\nexit 104\n");
    upgrade(0, "export DPKG_MAINTSCRIPT_PACKAGE=keelson");
    assertEquals(BACKUP_THEN_RESTART, calls());
  }
}
