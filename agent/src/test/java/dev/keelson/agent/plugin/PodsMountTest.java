package dev.keelson.agent.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.linux.baseline.Baseline;
import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the machine's own kernel, on a private mount as machines without systemd have. */
final class PodsMountTest {
  private final NativeLinux linux = new NativeLinux();
  private final OwnedFiles files = new OwnedFiles(linux);
  private Path root = Path.of("/");
  private Path pods = root;
  private PluginDirectories kubelet = new PluginDirectories(root);

  @TempDir
  private Path top;

  @BeforeEach
  void mountDisk() throws IOException {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    root = memory(top.toRealPath().resolve("disk"));
    linux.setShared(root, false);
    pods = Files.createDirectories(root.resolve("data/pods"));
    kubelet = new PluginDirectories(root.resolve("kubelet"));
  }

  @AfterEach
  void unmountDisk() throws IOException {
    files.unmountBelow(top);
  }

  private PodsMount mount() {
    return new PodsMount(linux, kubelet, root.resolve("changes"));
  }

  private Path memory(Path directory) throws IOException {
    linux.mountTmpfs(Files.createDirectories(directory), "size=65536");
    return directory;
  }

  private List<Mount> mounts() throws IOException {
    return linux.mounts().stream().filter(mount -> mount.target().startsWith(root)).toList();
  }

  @Test
  void the_mounts_of_running_pods_and_of_drivers_are_below_both_paths_and_leave_both() throws IOException {
    var before = mounts();
    Files.writeString(memory(pods.resolve("u1/secret")).resolve("token"), "old");
    Files.createFile(pods.resolveSibling(Baseline.FILE));
    Files.createSymbolicLink(Files.createDirectory(kubelet.kubelet()).resolve("pods"), pods);
    mount().create(pods);
    var shown = kubelet.forDrivers(pods.resolve("u1"));
    assertEquals(root.resolve("kubelet/pods/u1"), shown.toRealPath());
    assertEquals("old", Files.readString(shown.resolve("secret/token")));
    Files.writeString(memory(shown.resolve("csi")).resolve("row"), "new");
    assertEquals("new", Files.readString(pods.resolve("u1/csi/row")));

    var running = mounts();
    mount().create(pods);
    assertEquals(running, mounts());
    linux.unmount(pods.resolve("u1/secret"));
    linux.unmount(shown.resolve("csi"));
    assertEquals(List.of(root, kubelet.pods()), mounts().stream().map(Mount::target).toList());
    mount().remove();
    assertEquals(before, mounts());
    assertFalse(Files.exists(root.resolve("changes")));
  }

  @Test
  void the_mount_follows_the_data_directory_also_after_that_was_deleted() throws IOException {
    mount().create(pods);
    var kept = memory(pods.resolve("u1/secret"));
    var second = root.resolve("second/pods");
    mount().create(second);
    assertTrue(Files.isSameFile(second, kubelet.pods()) && files.isMountPoint(kept));
    Files.delete(second);
    mount().create(second);
    assertTrue(Files.isSameFile(second, kubelet.pods()));
  }

  @Test
  void a_data_directory_at_the_path_of_kubelet_needs_no_mount() throws IOException {
    mount().create(kubelet.pods());
    assertEquals(List.of(true), mounts().stream().map(Mount::shared).toList());
    var pod = Files.createDirectory(kubelet.pods().resolve("u1"));
    assertEquals(pod, kubelet.forDrivers(pod));
  }

  @Test
  void the_pods_and_volumes_of_another_kubelet_are_left_alone() throws IOException {
    Files.createDirectories(kubelet.pods().resolve("theirs"));
    memory(kubelet.csi().resolve("driver/hash/globalmount"));
    var before = mounts();
    mount().create(pods);
    assertThrows(IOException.class, () -> kubelet.forDrivers(Files.createDirectory(pods.resolve("u1"))));
    mount().remove();
    kubelet.removeVolumes(files, Set.of("u1"), _ -> false);
    assertEquals(before, mounts());
  }

  @Test
  void the_mount_of_another_program_is_an_obstacle_unless_it_is_covered() throws IOException {
    var pod = Files.createDirectory(pods.resolve("u1"));
    memory(kubelet.pods());
    mount().create(pods);
    assertThrows(IOException.class, () -> kubelet.forDrivers(pod));
    memory(kubelet.kubelet());
    mount().create(pods);
    assertTrue(Files.isSameFile(pod, kubelet.forDrivers(pod)));
  }

  @Test
  void the_link_of_another_kubelet_is_kept() throws IOException {
    var moved = Files.createDirectories(root.resolve("large/pods"));
    Files.createSymbolicLink(Files.createDirectory(kubelet.kubelet()).resolve("pods"), moved);
    mount().create(pods);
    assertEquals(1, mounts().size());
    mount().remove();
    assertEquals(moved, Files.readSymbolicLink(kubelet.pods()));
  }

  @Test
  void a_reset_unmounts_staged_volumes_and_block_devices_and_keeps_their_data() throws IOException {
    var row = Files.writeString(Files.createDirectory(root.resolve("volume")).resolve("row.json"), "precious");
    mount().create(pods);
    var staged = Files.createDirectories(kubelet.csi().resolve("driver/hash/globalmount"));
    Files.writeString(staged.resolveSibling("vol_data.json"), "{}");
    linux.bind(root.resolve("volume"), staged);
    linux.bind(row, Files.createFile(
        Files.createDirectories(kubelet.csi().resolve("volumeDevices/publish/pv")).resolve("u1")));
    mount().remove();
    kubelet.removeVolumes(files, Set.of(), _ -> false);
    var notices = new ArrayList<String>();
    kubelet.remove(files, _ -> false, notices::add);
    assertEquals(List.of(), notices);
    assertFalse(Files.exists(kubelet.kubelet()));
    assertEquals("precious", Files.readString(row));
  }
}
