package dev.keelson.agent.volume.backup;

import static dev.keelson.agent.volume.backup.BackupFixture.VOLUME;
import static dev.keelson.agent.volume.backup.BackupFixture.fails;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With the real restic, jail and file systems. */
@Timeout(180)
final class BackupsTest {
  /** At any moment, the last file is at most one byte shorter than the first. */
  private static final String WRITER = "while :; do echo >>a; echo >>z; i=0; while [ $((i += 1)) -lt 500 ]; do :; done;"
      + " done";

  @TempDir
  private Path directory;

  private static Backups backups(BackupFixture node, long bandwidth) {
    return new Backups(new Backups.Settings(node.root.resolve("state"), bandwidth, Duration.ofMinutes(1),
        Duration.ofMinutes(1)), node.homes, new Jail(node.root), node, Gateway.Finder.NONE);
  }

  private static Job job(Repository repository, String password, String... snapshots) {
    return new Job("job", Job.Kind.BACKUP, "", List.of(new JobItem(VOLUME, 0, false, VOLUME, password,
        List.of(snapshots))), repository, Peer.NONE);
  }

  private static Job job(BackupFixture node, String... snapshots) {
    return job(at(node.base), "secret", snapshots);
  }

  private static Repository at(Path base) {
    return new Repository(base.toString(), "", "", Map.of(), "");
  }

  private static String backup(BackupFixture node, String... parents) throws Exception {
    return requireNonNull(backups(node, 0).backup(job(node, parents), node.events::add).get(VOLUME));
  }

  private static Path restore(BackupFixture node, String... candidates) throws Exception {
    var target = Files.createTempDirectory(node.root, "restored");
    assertEquals(candidates[candidates.length - 1], backups(node, 0).restore(job(node, candidates), target, _ -> { }));
    return target;
  }

  private static long count(BackupFixture node, String kind) throws IOException {
    try (var files = Files.list(node.base.resolve(VOLUME).resolve(kind))) {
      return files.count();
    }
  }

  private static void fill(Path data) throws Exception {
    Tools.HOST.run("sh", "-ec", """
        cd "$0"
        mkdir sub; echo text >sub/file; ln sub/file hard; ln -s ../outside link; mkfifo -m 662 pipe
        chown 12:34 . hard; chmod 2750 . hard""", data.toString());
    Files.createFile(OddTrees.named(data, "sub/caf%E9%0A"));
  }

  private static List<String> listing(Path data) throws Exception {
    return Tools.HOST.run("find", data.toString(), "!", "-name", "[az]", "-printf", "%P %M %U:%G %n %l %T@\\n").lines()
        .sorted().toList();
  }

  @Test
  void an_idle_volume_needs_one_pass_and_is_restored_and_forgotten() throws Exception {
    try (var node = new BackupFixture(directory, "ext4")) {
      fill(node.data);
      BackupFixture.awaitIdle(node.data);
      var id = backup(node);
      assertEquals(List.of("suspend", "resume"), node.events.subList(node.events.size() - 2, node.events.size()));
      assertEquals(listing(node.data), listing(restore(node, "00000000", id)));

      var backups = backups(node, 0);
      fails("wrong password", () -> backups.backup(job(at(node.base), "other"), _ -> { }));
      fails("create or mount it", () -> backups.backup(job(at(node.root.resolve("none")), "secret"), _ -> { }));
      fails("malformed", () -> backups.forget(job(node, "latest")));
      Tools.HOST.run("fallocate", "--length=600M", node.root + "/ballast");
      fails("too full", () -> backup(node, id));
      assertEquals(1, count(node, "snapshots"));

      backups.forget(job(node, id));
      backups.forget(job(node, id));
      fails("has none of the volume's snapshots", () -> restore(node, id));
    }
  }

  @Test
  void a_busy_volume_is_saved_while_its_pod_is_frozen() throws Exception {
    busy("ext4", List.of("suspend", "touch sub/pre", "backing up the last changes of pvc-1", "resume"));
  }

  @Test
  void with_reflinks_the_pod_is_frozen_only_for_the_clone() throws Exception {
    var kernel = System.getProperty("os.version", "");
    assumeTrue(!kernel.matches("(4|5\\.(\\d|1[0-7]))\\..*"), "needs Linux 5.18");
    busy("xfs", List.of("suspend", "touch sub/pre", "resume", "backing up a clone of pvc-1"));
  }

  private void busy(String type, List<String> expected) throws Exception {
    try (var node = new BackupFixture(directory, type);
        var writer = TestGroup.start(TestGroup.hierarchies().getLast(), node.data, WRITER)) {
      fill(node.data);
      node.cgroup = writer.directory();
      node.hook("pre", "touch sub/pre");
      var restored = restore(node, backup(node));
      assertEquals(expected, node.events.stream().filter(event -> !event.endsWith("%")).skip(2).toList());
      long lead = Files.size(restored.resolve("a")) - Files.size(restored.resolve("z"));
      assertTrue(lead == 0 || lead == 1, "the files differ by " + lead);
      assertEquals(listing(node.data), listing(restored));
      assertEquals(1, count(node, "snapshots"));
      assertFalse(writer.freezer().isFrozen());
      assertFalse(Files.exists(node.homes.directory().resolve(".clones")));
    }
  }

  @Test
  void writes_through_memory_reach_this_backup_and_the_next() throws Exception {
    try (var node = new BackupFixture(directory, "ext4")) {
      // Pages of a tmpfs are never written back, so no write through the mapping sets a timestamp again.
      Tools.HOST.run("mount", "-t", "tmpfs", "tmpfs", node.data.toString());
      var file = Files.writeString(node.data.resolve("file"), "0");
      String first;
      try (var arena = Arena.ofShared();
          var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        var memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena).fill((byte) '1');
        BackupFixture.awaitIdle(node.data);
        node.hook("pre", "write");
        node.commands = (_, _, _) -> {
          memory.fill((byte) '2');
          return new ContainerExec.Result(0, "");
        };
        first = backup(node);
        memory.fill((byte) '3');
      }
      BackupFixture.annotate(node.pod, "pre.", "command", "");
      assertEquals("2", Files.readString(restore(node, first).resolve("file")));
      BackupFixture.awaitIdle(node.data);
      assertEquals("3", Files.readString(restore(node, backup(node, first)).resolve("file")));
    }
  }

  @Test
  void a_script_that_freezes_the_file_system_does_not_deadlock() throws Exception {
    try (var node = new BackupFixture(directory, "ext4")) {
      // Like the container runtime, the hook cannot finish without a write to the frozen file system.
      node.hook("pre", "fsfreeze --freeze . && echo text >file");
      node.hook("post", "fsfreeze --unfreeze .");
      var results = backups(node, 0).backup(job(node), _ -> { });
      assertTrue(results.getOrDefault("warning", "").contains("remove fsfreeze"), results.toString());
      assertEquals("5", results.get(VOLUME + ".bytes"));
      assertEquals("text\n", Files.readString(restore(node, requireNonNull(results.get(VOLUME))).resolve("file")));
    }
  }

  @Test
  void the_lock_of_a_cancelled_backup_is_removed_and_a_failed_one_leaves_no_snapshot() throws Exception {
    try (var node = new BackupFixture(directory, "ext4")) {
      OddTrees.fill(node.data.resolve("large"), 1 << 20);
      var caller = Thread.currentThread();
      var cancelled = new AtomicBoolean();
      assertThrows(InterruptedException.class, () -> backups(node, 4_096).backup(job(node), text -> {
        if (text.endsWith("%") && !cancelled.getAndSet(true)) {
          caller.interrupt();
        }
      }));
      assertEquals(1, count(node, "locks"));

      node.hook("pre", "false");
      fails("the pre hook", () -> backup(node));
      assertEquals(0, count(node, "locks"));
      assertEquals(0, count(node, "snapshots"));
    }
  }

  @Test
  void the_lock_of_another_machine_holds_until_it_expires() throws IOException {
    var now = SystemTime.CLOCK.instant();
    assertFalse(new ResticLock(now.toString(), "elsewhere", 2).isExpired());
    assertTrue(new ResticLock(now.minus(Duration.ofHours(1)).toString(), "elsewhere", 2).isExpired());
  }

  @Test
  void a_bucket_without_the_repository_is_told_from_one_that_refuses() throws Exception {
    var status = new AtomicLong(404);
    var paths = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", exchange -> {
      paths.add(exchange.getRequestURI().getPath());
      // For an address, the path has the bucket anyway.
      ProcessHandle.current().descendants().flatMap(process -> process.info().arguments().stream())
          .flatMap(Stream::of).filter(word -> word.contains("bucket-lookup")).forEach(paths::add);
      exchange.sendResponseHeaders(status.intValue(), -1);
      exchange.close();
    });
    server.start();
    try (var node = new BackupFixture(directory, "ext4")) {
      var job = job(new Repository("s3://bucket/volumes", "http://127.0.0.1:" + server.getAddress().getPort(),
          "us-east-1", Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"), ""), "secret", "00000000");
      fails("has none of the volume's snapshots", () -> backups(node, 0).restore(job, node.data, _ -> { }));
      assertTrue(paths.contains("/bucket/volumes/pvc-1/config"), paths.toString());
      assertTrue(paths.contains("--option=s3.bucket-lookup=path"), paths.toString());
      fails("has vanished", () -> backups(node, 0).backup(job, _ -> { }));
      status.set(403);
      fails("check the S3 credentials", () -> backups(node, 0).backup(job, _ -> { }));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_failed_backup_names_the_invalid_timeout_of_its_hook() throws Exception {
    try (var node = new BackupFixture(directory, "ext4")) {
      Files.writeString(node.data.resolve("file"), "text");
      node.hook("pre", "false");
      BackupFixture.annotate(node.pod, "pre.", "timeout", "5 minutes");
      fails("Continue; warning: the annotation pre.hook.backup.velero.io/timeout of pod ns/db is invalid",
          () -> backup(node));
    }
  }
}
