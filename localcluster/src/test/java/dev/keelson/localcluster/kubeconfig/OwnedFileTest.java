package dev.keelson.localcluster.kubeconfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.localcluster.machine.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnedFileTest {
  private static final String NOBODY = "65534:65534";

  @TempDir
  Path directory;

  @Test
  void a_new_file_is_private_and_a_link_stays_a_link() throws IOException {
    var target = directory.resolve("dot files/config");
    var link = Files.createSymbolicLink(directory.resolve("config"), target);
    var file = new OwnedFile(OwnedFile.SELF, link);
    assertEquals("", file.read().text());
    file.write("größe");
    assertEquals("größe", file.read().text());
    assertTrue(Files.isSymbolicLink(link));
    assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(target));
  }

  @Test
  void root_writes_only_where_the_user_may() throws IOException {
    assumeTrue(Account.isRoot(), "only root can act as another user");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    var home = Files.setAttribute(Files.createDirectory(directory.resolve("home")), "unix:uid", 65_534);
    var own = home.resolve(".kube/config");
    new OwnedFile(NOBODY, own).write("text");
    assertEquals(65_534, Files.getAttribute(own, "unix:uid"));

    var roots = Files.writeString(directory.resolve("roots"), "kept");
    var link = Files.createSymbolicLink(home.resolve("link"), roots);
    assertThrows(IOException.class, () -> new OwnedFile(NOBODY, link).write("text"));
    assertEquals("kept", Files.readString(roots));
  }

  @Test
  void the_first_file_of_the_variable_gets_the_context() {
    assertEquals(new OwnedFile(OwnedFile.SELF, Path.of("/a")), UserContext.defaultFile(Map.of("KUBECONFIG", ":/a:/b")));
  }

  @Test
  void the_caller_of_sudo_gets_it_unless_they_work_in_a_root_shell() {
    assumeTrue(Account.isRoot(), "sudo's variables count only for root");
    assertEquals(NOBODY, UserContext.defaultFile(Map.of("SUDO_UID", "65534", "SUDO_COMMAND", "/usr/bin/keelson up"))
        .owner());
    assertEquals(OwnedFile.SELF, UserContext.defaultFile(Map.of("SUDO_UID", "65534", "SUDO_COMMAND", "/bin/bash"))
        .owner());
  }
}
