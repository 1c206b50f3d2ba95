package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How Velero's annotations are read. */
final class HookTest {
  private static final Map<String, String> RUNNING = Map.of("main", "main-id", "side", "side-id");

  private final List<String> warnings = new ArrayList<>();

  private Optional<Hook> hook(Pod pod, String phase) throws IOException {
    return Hook.of(pod, phase, RUNNING, warnings::add);
  }

  @Test
  void defaults_and_settings() throws IOException {
    var pod = BackupFixture.pod();
    BackupFixture.annotate(pod, "", "command", "/bin/flush");
    Map.of("command", "[\"a\", \"b c\"]", "container", "side", "timeout", "2m", "on-error", "Continue")
        .forEach((key, value) -> BackupFixture.annotate(pod, "post.", key, value));
    assertEquals(new Hook("the pre hook in container main of pod ns/db", "main-id", List.of("/bin/flush"), 30_000,
        true), hook(pod, "pre").orElseThrow());
    assertEquals(new Hook("the post hook in container side of pod ns/db", "side-id", List.of("a", "b c"), 120_000,
        false), hook(pod, "post").orElseThrow());
    assertEquals(Optional.empty(), Hook.of(pod, "pre", Map.of(), warnings::add));
  }

  @Test
  void an_invalid_annotation_is_named() throws IOException {
    for (var bad : List.of("command=[a", "command=[]", "command=[null]")) {
      var pod = BackupFixture.pod();
      var parts = bad.split("=", 2);
      BackupFixture.annotate(pod, "pre.", "command", "true");
      BackupFixture.annotate(pod, "pre.", parts[0], parts[1]);
      BackupFixture.fails("velero.io/" + parts[0] + " of pod ns/db", () -> hook(pod, "pre").orElseThrow());
      BackupFixture.annotate(pod, "pre.", "on-error", "Continue");
      assertEquals(Optional.empty(), hook(pod, "pre"));
    }
  }

  @ParameterizedTest
  @CsvSource({"timeout, 300", "timeout, 0s", "timeout, soon", "on-error, continue"})
  void what_velero_tolerates_gets_a_warning_and_the_default(String key, String value) throws IOException {
    var pod = BackupFixture.pod();
    BackupFixture.annotate(pod, "pre.", "command", "true");
    var usual = hook(pod, "pre");
    BackupFixture.annotate(pod, "pre.", key, value);
    assertEquals(usual, hook(pod, "pre"));
    assertTrue(warnings.getFirst().contains("velero.io/" + key + " of pod ns/db"), warnings::toString);
  }

  @Test
  void fsfreeze_is_skipped_unless_it_may_have_to_undo_a_script() throws IOException {
    var pod = BackupFixture.pod();
    BackupFixture.annotate(pod, "pre.", "command", "[\"/sbin/fsfreeze\", \"--freeze\", \"/var/log/nginx\"]");
    BackupFixture.annotate(pod, "post.", "command", "[\"/bin/bash\", \"-c\", \"fsfreeze -u /var/log/nginx\"]");
    assertEquals(Optional.empty(), hook(pod, "pre"));
    assertEquals(Optional.empty(), hook(pod, "post"));

    BackupFixture.annotate(pod, "pre.", "command", "[\"sh\", \"-c\", \"fsfreeze -f /var/log/nginx && notify\"]");
    assertTrue(hook(pod, "pre").isPresent());
    assertTrue(hook(pod, "post").isPresent());
  }
}
