package dev.keelson.agent.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.files.RemoteCalls;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With scripts in place of mount.nfs. GuestsIT has a real server. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class NfsTest {
  private static final String EXPORT = "{'nfs': {'server': 's', 'path': '/e'}}";

  /** A FUSE mount whose requests nobody reads blocks like a hard mount of a dead server. */
  private static final String DEAD_SERVER = """
      exec 3<>/dev/fuse
      mount -n -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 dead "$2"
      sleep 120 & echo $! >server.pid""";

  private final NativeLinux linux = new NativeLinux();
  private final Mounting mounting = new Mounting(linux);
  private Path top = Path.of("/");
  private Path pod = top;
  private Path target = top;

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    top = made.toRealPath();
    pod = top.resolve("u1");
    target = new PodDirectory(pod).volume(Nfs.KIND, "v");
  }

  @AfterEach
  void stopServer() throws IOException {
    if (Files.exists(top.resolve("server.pid"))) {
      ProcessHandle.of(Long.parseLong(Files.readString(top.resolve("server.pid")).strip()))
          .ifPresent(ProcessHandle::destroy);
    }
    mounting.unmountAll(top);
  }

  private Nfs nfs(String script, Duration timeout) throws IOException {
    var program = Files.writeString(top.resolve("mount.nfs"), "#!/bin/sh -e\ncd " + top + "\n" + script + "\n");
    return new Nfs(mounting, Permissions.set(program, 0700).toString(), timeout);
  }

  private Nfs nfs(String script) throws IOException {
    return nfs(script, Duration.ofSeconds(30));
  }

  private String failure(Nfs nfs, String spec) {
    return String.valueOf(assertThrows(IOException.class, () ->
        nfs.mount(PersistentVolumeSpec.of(FakeApi.json(spec)), target)).getMessage());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "'server': 'nas', 'path': '/a b'} | nas:/a b -o retry=0",
      "'server': 'fd00::1', 'path': '/', 'readOnly': true}, 'mountOptions': ['rw'] | [fd00::1]:/ -o rw,retry=0,ro",
      "'server': '[::1]', 'path': '/e'}, 'mountOptions': ['hard,bg', 'retry=1'] | [::1]:/e -o hard,fg,retry=1"})
  void the_program_gets_the_export_and_the_options(String fields, String arguments) throws IOException {
    var failure = failure(nfs("echo \"got $1 $4 $5\"; exit 32"), "{'nfs': {" + fields + "}");
    assertTrue(failure.endsWith(": got " + arguments), failure);
  }

  @Test
  void the_annotation_of_a_volume_replaces_its_options() throws IOException {
    var nfs = nfs("echo \"got $5\"; exit 32");
    var bound = FakeApi.json("""
        {'metadata': {'name': 'v', 'annotations': {'volume.beta.kubernetes.io/mount-options': 'ro,soft'}},
         'spec': {'nfs': {'server': 's', 'path': '/e'}, 'mountOptions': ['hard']}}""");
    var failure = assertThrows(IOException.class,
        () -> nfs.prepareClaim(new PodDirectory(pod), Pod.of(FakeApi.json("{}")),
        Volume.of(FakeApi.json("{'name': 'w'}")), PersistentVolume.of(bound)));
    assertEquals("cannot mount s:/e: got ro,soft,retry=0", failure.getMessage());
  }

  @Test
  void each_failure_names_its_cause() throws IOException {
    assertEquals("cannot run mount.nfs; install the package nfs-common or nfs-utils on the node",
        failure(new Nfs(mounting, top.resolve("missing").toString(), Duration.ofSeconds(30)), EXPORT));
    assertTrue(failure(nfs("echo 'mount.nfs: No such device' >&2; exit 32"), EXPORT).contains("has no NFS client"));
    assertEquals("cannot mount s:/e: mount.nfs exited with code 0 and mounted nothing", failure(nfs("true"), EXPORT));
    assertTrue(failure(nfs("exec sleep 120", Duration.ofMillis(50)), EXPORT).contains("did not respond"));
    var nfs = nfs("true");
    assertThrows(ConfigFailure.class,
        () -> nfs.mount(PersistentVolumeSpec.of(FakeApi.json("{'nfs': {'server': '-V', 'path': '/'}}")), target));
  }

  @Test
  void an_export_is_mounted_once_and_keeps_its_data_when_the_pod_goes() throws Exception {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var row = Files.writeString(Files.createDirectory(top.resolve("export")).resolve("row"), "precious");
    var nfs = nfs("echo \"$1\" >>calls; mount -n --bind export \"$2\"");
    nfs.mount(PersistentVolumeSpec.of(FakeApi.json(EXPORT)), target);
    nfs.mount(PersistentVolumeSpec.of(FakeApi.json(EXPORT)), target);
    assertEquals(List.of("s:/e"), Files.readAllLines(top.resolve("calls")));
    assertEquals("precious", Files.readString(target.resolve("row")));
    mounting.delete(pod);
    assertTrue(Files.exists(row) && !Files.exists(pod));
  }

  @Test
  void a_claim_does_not_get_the_inline_export_of_the_same_name_and_is_mounted_again_after_a_reboot() throws Exception {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var nfs = nfs("mount -n -t tmpfs none \"$2\"; echo \"$1\" >\"$2/source\"");
    var directory = new PodDirectory(pod);
    var object = FakeApi.json("""
        {'spec': {'volumes': [{'name': 'v', 'nfs': {'server': 'inline', 'path': '/'}},
         {'name': 'w', 'persistentVolumeClaim': {'claimName': 'c'}}]}}""");
    var claim = object.at("/spec/volumes/1");
    var bound = FakeApi.json("{'metadata': {'name': 'v'}, 'spec': " + EXPORT + "}");
    for (int boot = 0; boot < 2; boot++) {
      assertFalse(nfs.isMounted(directory, Volume.of(claim)));
      nfs.prepare(directory, Pod.of(object), Volume.of(object.at("/spec/volumes/0")));
      nfs.prepareClaim(directory, Pod.of(object), Volume.of(claim), PersistentVolume.of(bound));
      assertTrue(nfs.isMounted(directory, Volume.of(claim)));
      assertEquals("s:/e\n", Files.readString(nfs.volumePath(directory, Volume.of(claim)).resolve("source")));
      mounting.unmountAll(pod);
    }
  }

  @Test
  void the_deletion_of_a_pod_ends_the_wait_for_its_server() throws Exception {
    var nfs = nfs("exec sleep 120", Duration.ofMinutes(2));
    var mount = Thread.startVirtualThread(() -> failure(nfs, EXPORT));
    do {
      nfs.cancelMounts(new PodDirectory(pod));
    } while (!mount.join(Duration.ofMillis(10)));
  }

  private void mountDeadServer() throws Exception {
    assumeTrue(Privilege.mounts() && Files.isWritable(Path.of("/dev/fuse")), "needs CAP_SYS_ADMIN and FUSE");
    var nfs = nfs(DEAD_SERVER);
    nfs.mount(PersistentVolumeSpec.of(FakeApi.json(EXPORT)), target);
    nfs.mount(PersistentVolumeSpec.of(FakeApi.json(EXPORT)), target); // must not look at the directory
  }

  @Test
  void a_dead_server_blocks_neither_statistics_nor_deletion_and_gets_one_thread() throws Exception {
    mountDeadServer();
    assertEquals(3, FileTree.footprint(pod).files());
    assertEquals(List.of(Path.of("/")), mounting.mountedDirectories(pod));
    assertTrue(mounting.isRemote(target) && !mounting.isRemote(pod));
    var known = List.of(FakeApi.json("{'metadata': {'uid': 'u1'}, 'spec': {'volumes': [{'name': 'v', 'nfs': {}}]}}"));
    assertEquals(Map.of(), new NfsStatistics(top, new Nfs(mounting), linux, InstantSource.system())
        .of(Pod.TYPE.views(known)));
    var calls = new RemoteCalls(Duration.ofMillis(50));
    var started = new AtomicInteger();
    for (int i = 0; i < 3; i++) {
      assertThrows(IOException.class, () -> calls.call(target, () -> {
        started.incrementAndGet();
        return linux.space(target);
      }));
    }
    assertTrue(started.get() <= 1);
    mounting.delete(pod);
    assertFalse(Files.exists(pod));
  }

  @Test
  void a_dead_server_does_not_block_a_reset() throws Exception {
    mountDeadServer();
    var files = new OwnedFiles(linux);
    files.unmountBelow(pod);
    files.delete(pod);
    assertFalse(Files.exists(pod));
  }
}
