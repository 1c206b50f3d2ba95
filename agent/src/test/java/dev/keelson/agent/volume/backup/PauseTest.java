package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.volume.jail.Jail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Post hooks run however a pause ends, and no pod decides for how long others wait. */
@Timeout(60)
final class PauseTest {
  private BackupFixture node;
  private Pause pause;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new BackupFixture(directory, "ext4");
    pause = pause(Duration.ofMinutes(1));
    node.hook("post", "true");
  }

  private Pause pause(Duration limit) {
    return new Pause(node.root.resolve("pause.json"), Duration.ofMinutes(1), node.homes.gate(), node,
        new PauseHooks(node, limit));
  }

  @AfterEach
  void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  private void run(Freeze.Work work) throws IOException, InterruptedException {
    pause.run(List.of(BackupFixture.VOLUME), List.of(node.root), node.events::add, work);
  }

  @Test
  void a_failed_pre_hook_stops_the_backup_unless_it_is_optional() throws Exception {
    node.hook("pre", "exit 7");
    BackupFixture.fails("exited with code 7", () -> run(() -> node.events.add("work")));
    assertEquals(List.of("suspend", "exit 7", "true", "resume"), node.events);

    node.events.clear();
    BackupFixture.annotate(node.pod, "pre.", "on-error", "Continue");
    run(() -> node.events.add("work"));
    assertEquals(List.of("suspend", "exit 7", "work", "true",
        "the pre hook in container main of pod ns/db exited with code 7", "resume"), node.events);
  }

  @Test
  void a_failed_post_hook_fails_the_backup() {
    node.hook("post", "false");
    BackupFixture.fails("the post hook", () -> run(() -> { }));
    assertFalse(Files.exists(pause.journal()));
  }

  @Test
  void a_cancelled_backup_runs_the_post_hook() {
    var caller = Thread.currentThread();
    assertThrows(InterruptedException.class, () -> run(() -> {
      caller.interrupt();
      new CountDownLatch(1).await();
    }));
    assertEquals(List.of("suspend", "true", "resume"), node.events);
  }

  @Test
  void the_next_agent_thaws_and_runs_the_post_hook_once() throws Exception {
    var left = node.root.resolve("left");
    run(() -> Files.copy(pause.journal(), left));
    Files.move(left, pause.journal());
    var control = Files.writeString(node.cgroup.resolve("cgroup.freeze"), "1");
    node.events.clear();
    pause.recover();
    pause.recover();
    assertEquals("0", Files.readString(control));
    assertEquals(List.of("true"), node.events);
  }

  @Test
  void the_operator_limits_hooks_or_switches_them_off() throws Exception {
    var timeouts = new CopyOnWriteArrayList<Duration>();
    node.commands = (_, _, timeout) -> {
      timeouts.add(timeout);
      return new ContainerExec.Result(0, "");
    };
    node.hook("pre", "true");
    List.of("pre.", "post.").forEach(phase -> BackupFixture.annotate(node.pod, phase, "timeout", "1000h"));
    run(() -> { });
    assertEquals(2, timeouts.stream().filter(timeout -> timeout.toSeconds() <= 60).count(), timeouts::toString);

    pause = pause(Duration.ZERO);
    run(() -> { });
    assertEquals(2, timeouts.size());
    assertTrue(node.events.toString().contains("--volume-hook-limit is 0"), node.events::toString);
  }

  @Test
  void a_pod_can_shorten_its_pause_and_a_long_one_is_reported() {
    node.pod.editMetadata().editAnnotations().put(Pause.LIMIT_ANNOTATION, "1s");
    BackupFixture.fails("resumed after 1s", () -> run(() -> new CountDownLatch(1).await()));
    assertEquals(Optional.empty(), Pause.warningFor(Duration.ofSeconds(19)));
    assertTrue(Pause.warningFor(Duration.ofSeconds(20)).orElseThrow().contains(Pause.LIMIT_ANNOTATION));
  }

  @Test
  void the_start_of_an_agent_thaws_and_does_not_wait_for_a_hook() throws Exception {
    var state = Files.createDirectory(node.root.resolve("state"));
    run(() -> Files.copy(pause.journal(), state.resolve("pause.json")));
    var control = Files.writeString(node.cgroup.resolve("cgroup.freeze"), "1");
    var began = new CountDownLatch(1);
    var released = new CountDownLatch(1);
    node.commands = (_, _, _) -> {
      began.countDown();
      released.await();
      return new ContainerExec.Result(0, "");
    };
    var limit = Duration.ofMinutes(1);
    try {
      new Backups(new Backups.Settings(state, 0, limit, limit), node.homes, new Jail(node.root), node,
          Gateway.Finder.NONE).recover();
      began.await();
      assertEquals("0", Files.readString(control));
    } finally {
      released.countDown();
    }
  }
}
