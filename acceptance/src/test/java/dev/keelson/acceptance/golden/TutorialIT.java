package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a tutorial of 2018 lets people type into a shell beside etcd works as printed there. */
@Tag("store")
final class TutorialIT {
  private static final Path TUTORIAL = Path.of("src", "test", "resources", "golden", "tutorial.txt");

  @Test
  void a_tutorial_finds_what_it_shows() {
    play(1);
  }

  /** Twelve members start for it. {@code V2LabIT} has the same kind of commands on three. */
  @Tag("soak")
  @Test
  void it_does_on_three_members_too() {
    play(3);
  }

  private static void play(int size) {
    try (var stages = Stages.start(size)) {
      for (var group : GroupFile.read(TUTORIAL, Group.Api.V2)) {
        var differences = stages.differences(group, stages.play(group));
        assertEquals("", String.join("\n", differences), differences.size() + " differences");
      }
    }
  }
}
