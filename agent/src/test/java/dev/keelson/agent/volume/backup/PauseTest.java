package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Post hooks run however a pause ends. */
@Timeout(60)
final class PauseTest {
  private BackupFixture node;
  private Pause pause;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new BackupFixture(directory, "ext4");
    pause = new Pause(node.root.resolve("pause.json"), Duration.ofMinutes(1), node.homes.gate(), node);
    node.hook("post", "true");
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
}
