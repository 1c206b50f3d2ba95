package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How Velero's annotations are read. */
final class HookTest {
  private static final Map<String, String> RUNNING = Map.of("main", "main-id", "side", "side-id");

  @Test
  void defaults_and_settings() throws IOException {
    var pod = BackupFixture.pod();
    BackupFixture.annotate(pod, "", "command", "/bin/flush");
    Map.of("command", "[\"a\", \"b c\"]", "container", "side", "timeout", "2m", "on-error", "Continue")
        .forEach((key, value) -> BackupFixture.annotate(pod, "post.", key, value));
    assertEquals(new Hook("the pre hook in container main of pod ns/db", "main-id", List.of("/bin/flush"), 30_000,
        true), Hook.of(pod, "pre", RUNNING).orElseThrow());
    assertEquals(new Hook("the post hook in container side of pod ns/db", "side-id", List.of("a", "b c"), 120_000,
        false), Hook.of(pod, "post", RUNNING).orElseThrow());
    assertEquals(Optional.empty(), Hook.of(pod, "pre", Map.of()));
  }

  @Test
  void an_invalid_annotation_is_named() throws IOException {
    for (var bad : List.of("command=[a", "command=[]", "command=[null]", "timeout=soon", "timeout=0s", "on-error=x")) {
      var pod = BackupFixture.pod();
      var parts = bad.split("=", 2);
      BackupFixture.annotate(pod, "pre.", "command", "true");
      BackupFixture.annotate(pod, "pre.", parts[0], parts[1]);
      BackupFixture.fails("velero.io/" + parts[0] + " of pod ns/db", () -> Hook.of(pod, "pre", RUNNING).orElseThrow());
    }
  }

  @Test
  void fsfreeze_is_skipped_unless_it_may_have_to_undo_a_script() throws IOException {
    var pod = BackupFixture.pod();
    BackupFixture.annotate(pod, "pre.", "command", "[\"/sbin/fsfreeze\", \"--freeze\", \"/var/log/nginx\"]");
    BackupFixture.annotate(pod, "post.", "command", "[\"/bin/bash\", \"-c\", \"fsfreeze -u /var/log/nginx\"]");
    assertEquals(Optional.empty(), Hook.of(pod, "pre", RUNNING));
    assertEquals(Optional.empty(), Hook.of(pod, "post", RUNNING));

    BackupFixture.annotate(pod, "pre.", "command", "[\"sh\", \"-c\", \"fsfreeze -f /var/log/nginx && notify\"]");
    assertTrue(Hook.of(pod, "pre", RUNNING).isPresent());
    assertTrue(Hook.of(pod, "post", RUNNING).isPresent());
  }
}
