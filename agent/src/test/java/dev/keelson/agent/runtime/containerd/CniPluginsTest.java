package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CniPluginsTest {
  @TempDir
  private Path root;

  private Path directory(String name, String... plugins) throws IOException {
    var directory = Files.createDirectories(root.resolve(name));
    for (var plugin : plugins) {
      Files.createFile(directory.resolve(plugin),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    return directory;
  }

  @Test
  void the_first_directory_with_all_plugins_is_chosen() throws IOException {
    var fedora = directory("libexec", "bridge", "host-local", "portmap", "loopback");
    assertEquals(fedora, CniPlugins.find(List.of(root.resolve("absent"), directory("lib", "dnsname"), fedora,
        directory("opt", "bridge", "host-local", "portmap", "loopback"))));
  }

  @Test
  void missing_plugins_are_named_with_their_package() throws IOException {
    var empty = directory("lib");
    var partial = directory("opt", "bridge", "loopback");
    assertEquals("CNI plugins not found in " + partial + ": host-local, portmap; install the package"
            + " containernetworking-plugins",
        assertThrows(IOException.class, () -> CniPlugins.find(List.of(empty, partial))).getMessage());
    assertEquals("CNI plugins not found in " + empty + ", /absent: bridge, host-local, portmap, loopback; install the"
            + " package containernetworking-plugins",
        assertThrows(IOException.class, () -> CniPlugins.find(List.of(empty, Path.of("/absent")))).getMessage());
  }
}
