package dev.keelson.setup.reset;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.file.Mount;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoriesTest {
  private final List<Mount> mounts = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();

  @TempDir
  Path root;

  private void create(String... names) throws IOException {
    for (var name : names) {
      Files.createDirectories(root.resolve(name).getParent());
      Files.writeString(root.resolve(name), "");
    }
  }

  private void mounted(String name) throws IOException {
    mounts.add(new Mount(Path.of("/"), root.resolve(name).toRealPath(), "ext4", "rw"));
  }

  /** Returns the files and empty directories that are left. */
  private List<String> reset(String config) throws IOException {
    var layout = new MachineLayout(root);
    create("etc/keelson/config.yaml", "etc/hosts", "var/lib/dpkg");
    Files.writeString(layout.config(), config);
    var linux = (Linux) Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {Linux.class}, (_, _, _) -> mounts);
    var installation = Installation.read(layout);
    var directories = new DataDirectories(layout, new OwnedFiles(linux), notices::add);
    directories.deleteAgent(installation.agentData());
    directories.deleteServer(installation);
    directories.deleteConfiguration();
    try (var all = Files.walk(root)) {
      var paths = all.toList();
      return paths.stream().filter(path -> paths.stream().noneMatch(other -> path.equals(other.getParent())))
          .map(path -> root.relativize(path).toString())
          .filter(name -> !List.of("etc/hosts", "var/lib/dpkg").contains(name)).sorted().toList();
    }
  }

  @Test
  void the_default_directories_disappear() throws IOException {
    create("var/lib/keelson/member/store/live", "var/lib/keelson/pki/etcd/ca.key", "var/lib/keelson/pki/new-kind",
        "var/lib/keelson-agent/pods/1/hosts", "var/lib/keelson-agent/other", "etc/keelson/registries.yaml",
        "etc/keelson/config.yaml.d/notes");
    assertEquals(List.of(), reset(""));
    assertEquals(List.of(), notices);
  }

  @Test
  void data_of_a_plain_etcd_stays() throws IOException {
    var kept = List.of("etc/keelson/m1", "var/lib/keelson-etcd/default/member/lock", "var/lib/keelson/m1/member/lock");
    create(kept.toArray(String[]::new));
    assertEquals(kept, reset(""));
    assertEquals(2, notices.size());
  }

  @Test
  void a_shared_directory_loses_only_what_keelson_creates() throws IOException {
    create("srv/member/lock", "srv/photos/1", "keys/ca.key", "keys/.lock", "keys/etcd/peer.crt.new", "keys/web.key",
        "node/lock", "node/pods/1/hosts", "node/mine", "wal/0f3c0000-0000-0000-0000-00000000beef/log", "wal/mine");
    assertEquals(List.of("keys/web.key", "node/mine", "srv/photos/1", "wal/mine"),
        reset("server:\n  data-dir: srv\n  cert-dir: keys\n  wal-dir: wal\nagent:\n  data-dir: node\n"));
  }

  @Test
  void manifests_are_deleted_only_with_the_default_directory() throws IOException {
    create("var/lib/keelson/manifests/app.yaml");
    assertEquals(List.of(), reset(""));
    Files.createDirectories(root.resolve("srv/manifests"));
    assertEquals(List.of(), reset("server:\n  data-dir: srv\n"));
    create("srv/manifests/app.yaml");
    assertEquals(List.of("srv/manifests/app.yaml"), reset("server:\n  data-dir: srv\n"));
  }

  @Test
  void a_directory_in_which_no_agent_has_run_keeps_entries_of_the_same_names() throws IOException {
    create("home/images/holiday.jpg", "home/volumes/1");
    assertEquals(List.of("home/images/holiday.jpg", "home/volumes/1"), reset("agent:\n  data-dir: home\n"));
  }

  @Test
  void links_and_mounts_are_not_followed() throws IOException {
    create("mine/file", "var/lib/keelson-agent/volumes/disk/file", "var/lib/keelson-agent/volumes/pvc-1/file",
        "var/lib/keelson-agent/containerd/meta.db", "var/lib/keelson/member/lock");
    Files.createSymbolicLink(root.resolve("var/lib/keelson-agent/images"), root.resolve("mine"));
    mounted("var/lib/keelson-agent/volumes/disk");
    mounted("var/lib/keelson-agent/containerd");
    mounted("var/lib/keelson");
    assertEquals(List.of("mine/file", "var/lib/keelson", "var/lib/keelson-agent/containerd",
        "var/lib/keelson-agent/volumes/disk/file"), reset(""));
  }

  @Test
  void the_files_of_the_setup_commands_and_drafts_are_deleted_from_any_directory() throws IOException {
    create("srv/settings.sha256", "srv/member.discarded/lock", "srv/pki/node-token", "srv/pki/apiserver.san",
        "node/lock", "node/settings.sha256", "node/servers.json.new", "etc/keelson/config.yaml.server-initialized",
        "etc/keelson/config.yaml.agent-initialized");
    assertEquals(List.of(), reset("server:\n  data-dir: srv\nagent:\n  data-dir: node\n"));
    assertEquals(List.of(), notices);
  }
}
