package dev.keelson.agent.volume.home;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.base.file.SearchPath;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class VolumeHomesTest {
  private static final int MIB = 1 << 20;

  private Path root;
  private VolumeHomes homes;
  private Path home;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
    homes = new VolumeHomes(root.resolve("volumes"));
    home = homes.home("pv");
  }

  @AfterEach
  void unmount() throws IOException {
    homes.unmount(root);
  }

  private void assumeDiskImages() throws IOException {
    assumeTrue(Files.isWritable(Path.of("/dev/loop-control")) && Files.getAttribute(root, "unix:uid").equals(0)
        && SearchPath.find("mkfs.ext4", System.getenv().getOrDefault("PATH", "")).isPresent());
  }

  /**
   * Runs a method of this class in a process with its own mounts. Otherwise a mount namespace that another test creates
   * keeps a copy of the image's mount, and without CAP_SYS_RESOURCE an image grows only while it is unmounted.
   */
  private void runWithOwnMounts(String method) throws Exception {
    assumeDiskImages();
    var process = Tools.HOST.start("unshare", "--mount",
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "--enable-native-access=ALL-UNNAMED",
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), VolumeHomesTest.class.getName(),
        root.toString(), method);
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  static void main(String[] arguments) throws Exception {
    var test = new VolumeHomesTest();
    test.open(Path.of(arguments[0]));
    VolumeHomesTest.class.getDeclaredMethod(arguments[1]).invoke(test);
  }

  private Path sized(Path place) throws Exception {
    assumeDiskImages();
    homes.create(place, 1, true);
    return homes.open(place, true);
  }

  private Path link(String uid, Path data) throws IOException {
    return Files.createSymbolicLink(Files.createDirectories(
        root.resolve("pods/" + uid + "/volumes/kubernetes.io~local-volume")).resolve("v"), data);
  }

  @Test
  void a_sized_volume_is_full_at_its_size_until_it_is_expanded() throws Exception {
    runWithOwnMounts("fillAndExpand");
  }

  void fillAndExpand() throws Exception {
    var data = sized(home);
    assertEquals(List.of(), OwnedFiles.entries(data));
    assertTrue(FileTree.footprint(home).bytes() >= 16 * MIB);
    Files.writeString(data.resolve("kept"), "x");
    assertThrows(IOException.class, () -> Files.write(data.resolve("large"), new byte[17 * MIB]));
    homes.expand(home, 32L * MIB);
    homes.expand(home, 20L * MIB);
    Files.write(data.resolve("large"), new byte[17 * MIB]);
    assertEquals("x", Files.readString(data.resolve("kept")));
    homes.setReserve(all -> all);
    assertThrows(IOException.class, () -> homes.expand(home, 64L * MIB));
    assertEquals(32L * MIB, Files.size(home.resolve("image")));
    homes.delete(home);
    assertFalse(Files.exists(home));
  }

  @Test
  void trimming_leaves_a_disk_image_fully_allocated() throws Exception {
    var data = sized(home);
    Tools.HOST.run("sh", "-c", "command -v fstrim && { fstrim \"$0\" || true; }", data.resolveSibling("").toString());
    assertTrue(FileTree.footprint(home).bytes() >= 16 * MIB);
  }

  @Test
  void a_volume_in_use_has_grown_by_the_time_of_its_next_pod() throws Exception {
    runWithOwnMounts("expandInUse");
  }

  void expandInUse() throws Exception {
    var link = link("u1", sized(home));
    try {
      homes.expand(home, 64L * MIB);
    } catch (IOException unprivileged) {
      assertTrue(unprivileged.toString().contains("delete the claim's pod"), unprivileged::toString);
      var old = Pod.empty();
      old.editMetadata().setUid("u1");
      homes.setActivePods(() -> List.of(old));
      homes.openForPod(home, true); // a rolling update stops the old pod only when the new one runs
      old.editMetadata().setDeletionTimestamp(Instant.EPOCH);
      assertThrows(IOException.class, () -> homes.openForPod(home, true));
    }
    Files.delete(link);
    assertTrue(Files.getFileStore(homes.openForPod(home, true)).getTotalSpace() > 48 * MIB);
  }

  @Test
  void data_survives_a_rename_a_reboot_and_a_repeated_creation() throws Exception {
    var incoming = homes.directory().resolve(".incoming/pv.1");
    Files.writeString(Files.createDirectories(incoming).resolve("image"), "left by a killed agent");
    Files.writeString(sized(incoming).resolve("kept"), "x");
    Files.move(incoming, home);
    VolumeHomes.unmountImages(homes.directory(), new NativeLinux());
    assertFalse(Files.exists(VolumeHomes.data(home, true)));
    assertEquals("x", Files.readString(sized(home).resolve("kept")));
  }

  @Test
  void missing_data_is_not_created_and_other_data_is_not_replaced() throws Exception {
    assertThrows(IOException.class, () -> homes.open(home, false));
    assertThrows(IllegalArgumentException.class, () -> homes.home(".."));
    homes.create(home, 1, false);
    var file = Files.createFile(home.resolve("kept"));
    assertThrows(IOException.class, () -> homes.create(home, 1, true));
    assertTrue(Files.exists(file));
  }

  @Test
  void a_quota_counts_until_its_home_is_deleted_and_cannot_be_forged() throws Exception {
    var commands = new ArrayList<String>();
    var top = homes.directory();
    var quotas = new ProjectQuotas(top, new FakeLinux(), words -> commands.add(String.join(" ", words)));
    Files.createDirectories(home.resolve("mnt"));
    quotas.create(home, MIB);
    var id = Files.readString(home.resolve("project"));
    Files.writeString(Files.createDirectories(top.resolve("plain/mnt")).resolveSibling("project"), id);
    quotas.releaseDeleted();
    quotas.limit(home, 2L * MIB);
    assertTrue(quotas.unused() > 0);
    Files.delete(home.resolve("project"));
    assertEquals(0, quotas.unused());
    quotas.releaseDeleted();
    var set = "setquota -P " + id;
    assertEquals(List.of("chattr -p " + id + " +P " + home + "/mnt", set + " 0 1024 0 128 " + top,
        set + " 0 2048 0 256 " + top, set + " 0 0 0 0 " + top), commands);
  }

  @Test
  void the_users_of_a_volume_are_the_pods_with_a_link_to_it() throws Exception {
    link("u1", VolumeHomes.data(home, true));
    link("u2", homes.home("pv2"));
    var pods = Stream.of("u1", "u2", "u3").map(uid -> Pod.of(FakeApi.json("{'metadata': {'uid': '" + uid + "'}}")));
    assertEquals(List.of("u1"), homes.gate().awaitUsers("pv", pods::toList).stream().map(Pod::uid).toList());
  }

  @Test
  @Timeout(60)
  void a_pod_that_was_deleted_by_force_is_awaited() throws Exception {
    var link = link("deleted", home);
    var rounds = new CountDownLatch(2);
    var users = new FutureTask<>(() -> homes.gate().awaitUsers("pv", () -> {
      rounds.countDown();
      return List.of();
    }));
    Thread.ofPlatform().start(users);
    rounds.await();
    assertFalse(users.isDone());
    Files.delete(link);
    assertEquals(List.of(), users.get());
  }

  @Test
  @Timeout(60)
  void the_gate_delays_only_users_of_the_same_volume() throws Exception {
    var second = new FutureTask<>(() -> homes.gate().block("pv"));
    try (var _ = homes.gate().block("pv"); var _ = homes.gate().block("other")) {
      var thread = Thread.ofPlatform().start(second);
      while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      assertFalse(second.isDone());
    }
    second.get().close();
  }
}
