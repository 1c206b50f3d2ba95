package dev.keelson.agent.network.podnetwork;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CniDirectoriesTest {
  @TempDir
  private Path root;

  private Path write(String name, String text) throws IOException {
    var file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
  }

  private CniDirectories prepare() throws IOException {
    write("lib/bridge", "reference");
    return new CniDirectories(root.resolve("etc"), root.resolve("opt"), root.resolve("run"))
        .prepare(root.resolve("lib"));
  }

  @Test
  void an_existing_node_starts_with_its_own_configuration_and_no_other() throws IOException {
    write("etc/10-calico.conflist", "left over");
    assertEquals(List.of(), OwnedFiles.entries(prepare().configurations()));
    write("etc/" + CniConfiguration.FILE, "ours");
    var own = prepare().configurations();
    assertEquals(List.of(own.resolve(CniConfiguration.FILE)), OwnedFiles.entries(own));
  }

  @Test
  void another_pod_network_finds_its_own_and_the_reference_plugins() throws IOException {
    var directories = prepare();
    write("opt/flannel", "foreign");
    write("etc/kubeconfig", "credentials");
    var copy = directories.configurations().resolve("10-flannel.conflist");
    for (var version : List.of("first", "second")) {
      write("etc/10-flannel.conflist", version);
      directories.useForeign();
      assertEquals(version, Files.readString(copy));
    }
    assertEquals(List.of(copy), OwnedFiles.entries(prepare().configurations()), "also after a restart");
    assertEquals("foreign", Files.readString(directories.plugins().resolve("flannel")));
    assertEquals("reference", Files.readString(directories.plugins().resolve("bridge")));
    Files.delete(root.resolve("etc/10-flannel.conflist"));
    directories.useForeign();
    assertFalse(Files.exists(copy));
  }

  @Test
  void the_plugins_of_another_network_win_only_while_it_is_used() throws IOException {
    var directories = prepare();
    var bridge = directories.plugins().resolve("bridge");
    var newer = write("opt/bridge", "newer");
    directories.useForeign();
    assertEquals("newer", Files.readString(bridge));
    directories.write("ours".getBytes(UTF_8));
    assertEquals("reference", Files.readString(prepare().plugins().resolve("bridge")));
    directories.useForeign();
    Files.delete(newer);
    directories.useForeign();
    assertEquals("reference", Files.readString(bridge));
  }

  @Test
  void another_runtime_finds_the_agents_configuration_first() throws IOException {
    var directories = prepare();
    var foreign = write("etc/00-multus.conf", "foreign");
    directories.write("ours".getBytes(UTF_8));
    assertEquals("ours", Files.readString(Collections.min(OwnedFiles.entries(directories.shared()))));
    assertEquals(List.of("00-multus.conf"), directories.foreignFiles());
    Files.delete(foreign);
    directories.write("ours".getBytes(UTF_8));
    assertEquals(List.of(PodNetwork.configuration(directories.shared())), OwnedFiles.entries(directories.shared()));
  }

  private static String configuration(int mtu, String... chained) {
    var list = CniConfiguration.of(List.of("10.64.0.0/24"), Optional.of(mtu));
    for (var type : chained) {
      list.withArrayProperty("plugins").addObject().put("type", type);
    }
    return list.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"00-other.conf", "99-other.conf"})
  void a_chained_plugin_is_used_until_its_installer_removes_it(String other) throws IOException {
    var directories = prepare();
    var copy = PodNetwork.configuration(directories.configurations());
    write("etc/" + other, "foreign");
    directories.write(configuration(1500).getBytes(UTF_8));
    var first = Collections.min(OwnedFiles.entries(directories.shared()));
    write("opt/mesh", "program");
    Files.writeString(first, configuration(1500, "mesh"));
    assertTrue(directories.isEdited());

    directories.write(configuration(1500).getBytes(UTF_8));
    assertFalse(directories.isEdited());
    assertEquals(configuration(1500, "mesh"), Files.readString(first), "as its installer has formatted it");
    assertEquals("program", Files.readString(prepare().plugins().resolve("mesh")), "also after a restart");
    directories.write(configuration(1450).getBytes(UTF_8));
    assertEquals(configuration(1450, "mesh"), Files.readString(copy).replaceAll("\\s", ""));

    for (var withoutPlugin : List.of(configuration(1450), "{", "")) {
      Files.writeString(first, withoutPlugin);
      directories.write(configuration(1450).getBytes(UTF_8));
      assertEquals(configuration(1450), Files.readString(copy).replaceAll("\\s", ""));
    }
  }
}
