package dev.keelson.agent.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.backup.Backups;
import dev.keelson.agent.volume.backup.Gateway;
import dev.keelson.agent.volume.backup.PodControl;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.agent.volume.job.JobContext;
import dev.keelson.agent.volume.job.PeerConnection;
import dev.keelson.agent.volume.job.VolumeJobs;
import dev.keelson.base.file.SearchPath;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import dev.keelson.serving.http.tls.Tls;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves a volume from node a to node b, with rsync in its jail and TLS on loopback. */
@Timeout(120)
final class VolumeMoveTest {
  private static final String CONTENT = """
      mkdir -m 2770 sub; echo one > file; echo one > '#hash'; echo gone > gone; echo odd > "$(printf 'sub/a\\n\\377')"
      ln file sub/hard; ln -s ../../../outside link; ln -s /absent absolute; mkfifo fifo; mknod null c 1 3
      truncate -s 32M sparse; head -c 4M /dev/urandom > random; chown 5:6 . file; chmod 4750 file
      """;
  /** The first two changes keep size and mtime. */
  private static final String CHANGES = """
      for name in file '#hash'; do touch -r "$name" gone; echo two > "$name"; touch -r gone "$name"; done
      rm gone link; mkdir link; echo new > link/new
      """;
  private static final String LISTING = """
      find . -printf '%p %y %m %U:%G %n %T@ %l\\n' -type f -exec cksum {} + | LC_ALL=C sort
      """;

  @TempDir
  private Path directory = Path.of("");

  private final Closer parts = new Closer();
  private final AtomicInteger ids = new AtomicInteger();
  private volatile PersistentVolume volume = PersistentVolume.empty();
  private volatile boolean isDeleted;
  private volatile List<Pod> pods = List.of();
  private List<X509Certificate> authorities;
  private Peer peer;
  private boolean sized;
  private Transfer.Work work = new Transfer.Move();
  private VolumeJobs source;
  private VolumeJobs target;

  @BeforeEach
  void open() throws Exception {
    assumeTrue(Privilege.mounts() && Stream.of("bwrap", "rsync")
        .allMatch(program -> SearchPath.find(program, "/usr/bin").isPresent()), "needs root, bubblewrap and rsync");
    directory = directory.toRealPath();
    enter(Phase.COPYING, "a");
    source = start("a");
    target = start("b");
    Files.createDirectory(home("a"));
    shell("a", CONTENT);
    var identity = identity();
    authorities = List.of(identity.chain().getLast());
    var threads = parts.add(Threads.executor("call"));
    var address = ListenAddress.secure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Tls.of(identity.key(), identity.chain(), authorities));
    var server = parts.add(HttpServer.open(List.of(address), List.of(), call -> threads.execute(() -> serve(call)),
        HttpServerLimits.DEFAULT, CallMetrics.NONE, threads));
    peer = new Peer("b", "127.0.0.1", server.addresses().getFirst().getPort(), "token");
  }

  @AfterEach
  void close() {
    parts.close();
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void everything_arrives_even_if_the_source_restarts(boolean restarts) throws Exception {
    var outside = Files.createDirectory(directory.resolve("outside"));
    Files.setAttribute(home("a").resolve("file"), "user:mark", new byte[] {7});
    run(target, Job.Kind.RECEIVE);
    run(source, Job.Kind.SEND);
    shell("a", CHANGES);
    var expected = shell("a", LISTING);
    if (restarts) {
      source = start("a");
    }
    enter(Phase.STOPPING, "a");
    run(source, Job.Kind.SEAL, Job.Kind.SEAL);
    assertFalse(Files.exists(home("a")));
    run(target, Job.Kind.SEAL, Job.Kind.RECEIVE);
    run(source, Job.Kind.SEND_LAST);
    assertEquals(Map.of("v", home("b").toString()), await(target, job(Job.Kind.FLUSH)).results());
    run(target, Job.Kind.RECEIVE);
    fails(source, Job.Kind.SEND_LAST, "does not expect this stream");
    enter(Phase.COMMITTED, "b");
    fails(target, Job.Kind.ABORT, "is not at the step ABORT");
    fails(source, Job.Kind.RETIRE, "is not at the step RETIRE");
    target = start("b");
    run(target, Job.Kind.ACTIVATE, Job.Kind.ACTIVATE);
    enter(Phase.RELEASING, "b");
    run(source, Job.Kind.RETIRE, Job.Kind.RETIRE);
    run(target, Job.Kind.RETIRE);

    assertEquals(expected, shell("b", LISTING));
    assertEquals(7, ((byte[]) Files.getAttribute(home("b").resolve("file"), "user:mark"))[0]);
    assertTrue(Long.parseLong(shell("b", "stat -c %b sparse").strip()) < 1000);
    assertFalse(Files.exists(outside.resolve("new")));
    assertEquals(new Inventory(Map.of(), List.of(), List.of(), Map.of("v", "b")), source.inventory());
    assertEquals(Set.of("v"), target.inventory().used().keySet());
  }

  @Test
  void a_mounted_disk_image_moves_without_room_for_two_versions_of_a_file() throws Exception {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "needs loop devices");
    sized = true;
    parts.add(() -> new Mounting(new NativeLinux()).unmountAll(directory));
    var homes = new VolumeHomes(directory.resolve("a/volumes"));
    homes.delete(home("a"));
    homes.create(home("a"), 32 << 20, true);
    var writeLarge = "cd mnt/data; head -c 16M /dev/urandom > large\n";
    shell("a", writeLarge + CONTENT);
    run(target, Job.Kind.RECEIVE);
    run(source, Job.Kind.SEND);
    var expected = shell("a", writeLarge + LISTING);
    enter(Phase.STOPPING, "a");
    run(source, Job.Kind.SEAL, Job.Kind.SEND_LAST);
    assertEquals(Map.of("v", home("b") + "/mnt/data"), await(target, job(Job.Kind.FLUSH)).results());
    enter(Phase.COMMITTED, "b");
    run(target, Job.Kind.ACTIVATE);
    enter(Phase.RELEASING, "b");
    run(source, Job.Kind.RETIRE);
    assertEquals(expected, shell("b", "cd mnt/data\n" + LISTING));
    assertEquals(new Inventory(Map.of(), List.of(), List.of(), Map.of("v", "b")), source.inventory());
  }

  @Test
  void a_copy_that_may_have_lost_writes_is_dropped_and_the_original_returns() throws Exception {
    var expected = shell("a", LISTING);
    enter(Phase.STOPPING, "a");
    run(target, Job.Kind.RECEIVE);
    run(source, Job.Kind.SEAL, Job.Kind.SEND_LAST);
    target.close();
    target = start("b");
    fails(target, Job.Kind.RECEIVE, "has restarted");
    fails(target, Job.Kind.FLUSH, "has restarted");
    enter(Phase.FAILED, "a");
    run(target, Job.Kind.ABORT);
    assertFalse(Files.exists(home("b").resolveSibling(".incoming/v.t")));
    source = start("a");
    awaitFile(home("a"));
    assertEquals(expected, shell("a", LISTING));
  }

  @Test
  void data_in_use_is_not_sealed_and_an_abort_ends_the_wait() throws Exception {
    var links = Files.createDirectories(directory.resolve("a/pods/u/volumes/kubernetes.io~local-volume"));
    Files.createSymbolicLink(links.resolve("v"), home("a"));
    pods = List.of(Pod.of(Yaml.object("metadata: {name: p, uid: u}")));
    enter(Phase.STOPPING, "a");
    var seal = job(Job.Kind.SEAL);
    for (var state = source.poll(seal); !state.message().contains("pod p"); state = source.poll(seal)) {
      assertEquals(JobState.State.RUNNING, state.state());
    }
    enter(Phase.ABORTING, "a");
    run(source, Job.Kind.ABORT);
    assertEquals(JobState.State.FAILED, await(source, seal).state());
    assertTrue(Files.exists(home("a")));
  }

  @Test
  void a_node_that_missed_the_transfer_sets_its_copy_aside() throws Exception {
    enter(Phase.DONE, "b");
    source.volumeChanged(Optional.empty(), Optional.of(volume));
    var aside = home("a").resolveSibling(".replaced/v.t");
    awaitFile(aside.resolve("file"));
    var inventory = source.inventory();
    assertEquals(Map.of(), inventory.used());
    assertEquals(List.of(aside.toString()), inventory.setAside());
    assertEquals(List.of(NodeCopy.setAside(aside.toString(), FileTree.footprint(aside).bytes())), inventory.copies());
  }

  @Test
  void the_note_of_a_move_is_deleted_with_its_volume() throws Exception {
    enter(Phase.RELEASING, "b");
    run(source, Job.Kind.RETIRE);
    var note = home("a").resolveSibling(".moved/v");
    assertTrue(Files.exists(note));
    isDeleted = true;
    source.volumeChanged(Optional.of(volume), Optional.empty());
    Wait.forever().every(Duration.ofMillis(10)).until(() -> !Files.exists(note));
  }

  @Test
  void a_copy_that_has_come_back_is_not_named_like_the_one_that_a_transfer_replaced() throws Exception {
    enter(Phase.DONE, "b");
    run(source, Job.Kind.RETIRE);
    Files.createDirectory(home("a")); // by a move that a restore of the cluster has erased
    run(source, Job.Kind.RETIRE);
    assertTrue(Files.exists(home("a").resolveSibling(".replaced/v.t.later")));
  }

  @ParameterizedTest
  @CsvSource({"''", "v.old"})
  void an_adopted_copy_survives_an_abort_and_is_in_place_after_the_commit(String setAside) throws Exception {
    var copy = setAside.isEmpty() ? home("b") : home("b").resolveSibling(".replaced/" + setAside);
    work = new Transfer.Adopt(setAside);
    enter(Phase.STOPPING, "a");
    fails(target, Job.Kind.FLUSH, "no longer exists");
    Files.writeString(Files.createDirectories(copy).resolve("note"), "newer");
    run(target, Job.Kind.FLUSH);
    enter(Phase.ABORTING, "a");
    run(target, Job.Kind.ABORT);

    enter(Phase.STOPPING, "a");
    run(source, Job.Kind.SEAL);
    assertEquals(Map.of("v", home("b").toString()), await(target, job(Job.Kind.FLUSH)).results());
    enter(Phase.COMMITTED, "b");
    run(target, Job.Kind.ACTIVATE, Job.Kind.ACTIVATE);
    enter(Phase.RELEASING, "b");
    run(source, Job.Kind.RETIRE);
    run(target, Job.Kind.RETIRE);
    assertEquals("newer", Files.readString(home("b").resolve("note")));
    assertTrue(Files.exists(home("a").resolveSibling(".replaced/v.t/file")));
  }

  @Test
  void a_stream_needs_the_right_token_node_and_authority() throws Exception {
    run(target, Job.Kind.RECEIVE);
    var right = peer;
    peer = new Peer("b", right.address(), right.port(), "wrong");
    fails(source, Job.Kind.SEND, "does not expect this stream");
    peer = new Peer("c", right.address(), right.port(), right.token());
    fails(source, Job.Kind.SEND, "belongs to CN=system:node:b");
    peer = right;
    authorities = List.of(identity().chain().getLast());
    fails(source, Job.Kind.SEND, "cannot send the volume to node b");
  }

  @ParameterizedTest
  @CsvSource({"tmpfs, size=1m, expand the claim or free space", "ramfs, rw, user.mark"})
  void a_target_without_room_or_attributes_fails_the_move(String type, String options, String cause) throws Exception {
    Files.setAttribute(home("a").resolve("random"), "user:mark", new byte[] {7});
    enter(Phase.STOPPING, "a");
    run(source, Job.Kind.SEAL);
    run(target, Job.Kind.RECEIVE);
    var incoming = home("b").resolveSibling(".incoming/v.t").toString();
    Tools.HOST.run("mount", "-t", type, "-o", options, type, incoming);
    try {
      fails(source, Job.Kind.SEND_LAST, cause);
    } finally {
      Tools.HOST.run("umount", "--lazy", incoming);
    }
  }

  @Test
  void names_that_are_paths_are_refused() {
    var items = List.of(new JobItem("../v", 1, false, "", "", List.of()));
    assertThrows(Refusal.class, () -> source.poll(new Job("j", Job.Kind.SEAL, "t", items, Repository.NONE, peer)));
  }

  private static Identity identity() {
    return NodeCredentials.selfSigned(new Issuer(Clock.systemUTC(), new SecureRandom()), "system:node:b",
        new ServingNames(List.of("b"), List.of()), Duration.ofDays(1));
  }

  private void serve(HttpCall call) {
    try {
      new VolumeHandlers(target).handleRequest(call, Route.of(call.path()));
    } catch (Refusal refused) {
      RequestDispatcher.refuse(call, refused.code(), refused.text());
    }
  }

  private void enter(Phase phase, String node) {
    volume = Transfer.begin("t", work, "a", "b", "").inPhase(phase)
        .annotate(PersistentVolume.of(Yaml.object("""
            metadata: {name: v, annotations: {pv.kubernetes.io/provisioned-by: local.keelson.dev}}
            spec:
              local: {path: %s}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]
            """.formatted(home(node), node))));
  }

  private Path home(String node) {
    return directory.resolve(node).resolve("volumes/v");
  }

  private String shell(String node, String script) throws Exception {
    return Tools.HOST.run("sh", "-euc", "cd \"$1\"\n" + script, "sh", home(node).toString());
  }

  private Job job(Job.Kind kind) {
    return new Job("j" + ids.incrementAndGet(), kind, "t",
        List.of(new JobItem("v", 32 << 20, sized, "", "", List.of())), Repository.NONE, peer);
  }

  private void run(VolumeJobs node, Job.Kind... kinds) throws InterruptedException {
    for (var kind : kinds) {
      var state = await(node, job(kind));
      assertEquals(JobState.State.DONE, state.state(), kind + ": " + state);
    }
  }

  private void fails(VolumeJobs node, Job.Kind kind, String cause) throws InterruptedException {
    var state = await(node, job(kind));
    assertTrue(state.state() == JobState.State.FAILED && state.message().contains(cause), state.toString());
  }

  private static JobState await(VolumeJobs node, Job job) throws InterruptedException {
    var state = node.poll(job);
    return state.state() == JobState.State.RUNNING ? await(node, job) : state;
  }

  private static void awaitFile(Path file) throws InterruptedException {
    Wait.forever().every(Duration.ofMillis(10)).until(() -> Files.exists(file));
  }

  private VolumeJobs start(String node) throws IOException {
    var homes = new VolumeHomes(directory.resolve(node).resolve("volumes"));
    var noPods = (PodControl) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {PodControl.class},
        (_, method, _) -> {
          throw new AssertionError("a move called " + method);
        });
    var backups = new Backups(
        new Backups.Settings(directory.resolve("state"), 0, Duration.ZERO, Duration.ZERO), homes,
        new Jail(homes.directory()), noPods, Gateway.Finder.NONE);
    return parts.add(VolumeJobs.start(new JobContext() {
      @Override
      public String nodeName() {
        return node;
      }

      @Override
      public Optional<PersistentVolume> volume(String name) {
        return isDeleted ? Optional.empty() : Optional.of(volume);
      }

      @Override
      public List<Pod> activePods() {
        return pods;
      }

      @Override
      public Path cgroup(Pod pod) {
        return directory.resolve("cgroup");
      }

      @Override
      public PeerConnection connect(Peer to, String transfer) throws IOException {
        return VolumeDialer.connect(to, transfer, authorities);
      }
    }, homes, backups, 100 << 20, Clock.systemUTC()));
  }
}
