package dev.keelson.setup.remove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.volumes.FakeVolumes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class VolumeRescueTest {
  private final FakeVolumes api = new FakeVolumes();
  private final List<String> lines = new ArrayList<>();
  private final VolumeRescue rescue = new VolumeRescue(api.client, lines::add);
  private final Node node = api.node("n1", true, "a", "b");

  VolumeRescueTest() {
    api.node("n2", true);
    api.claim("a", "n1");
    api.claim("b", "n1");
  }

  @Test
  void volumes_are_listed_before_the_question_and_then_moved() throws Exception {
    rescue.run(node, _ -> {
      assertEquals(List.of("Volume of shop/a (1.0 GiB) is on n1", "Volume of shop/b (1.0 GiB) is on n1"), lines);
      return Optional.of("");
    });
    assertEquals(List.of("n2", "n2"), api.transfers.stream().map(Transfer::target).toList());
  }

  @Test
  @Timeout(60)
  void pods_that_are_slow_to_stop_do_not_delay_the_next_move() throws Exception {
    api.slowClaim = "a";
    rescue.run(node, _ -> Optional.of("n2"));
    assertEquals(List.of("Moved shop/a to n2", "Moved shop/b to n2"), lines.subList(lines.size() - 2, lines.size()));
  }

  @Test
  void volumes_that_are_left_are_named_with_their_backups() throws Exception {
    api.backUp("a", 1);
    rescue.run(node, _ -> Optional.empty());
    assertTrue(lines.get(2).endsWith("2027-01-01T00:00:00Z, run \"keelson volumes restore shop/a\""), lines::toString);
    assertTrue(lines.get(3).contains("no backup"), lines::toString);
    assertEquals(List.of(), api.transfers);
  }

  @Test
  void a_move_that_fails_or_is_impossible_stops_the_removal() {
    api.transfersFail = true;
    assertThrows(IOException.class, () -> rescue.run(node, _ -> Optional.of("n2")));
    assertThrows(UserError.class, () -> rescue.run(node, _ -> Optional.of("n1")));
    var down = api.node("n1", false);
    assertThrows(UserError.class, () -> rescue.run(down, _ -> Optional.of("n2")));
    assertEquals(1, api.transfers.size());
  }

  @ParameterizedTest
  @CsvSource({"--move-volumes n1, ''", "n1 --move-volumes, ''", "--move-volumes=n2 n1, n2"})
  void the_flag_does_not_take_the_name_of_the_machine(String words, String target) {
    var parsed = new CommandLine(new RemoveCommand()).parseArgs(words.split(" ", -1));
    assertEquals("n1", parsed.matchedPositionalValue(0, "none"));
    assertEquals(target, parsed.matchedOptionValue("--move-volumes", "none"));
  }
}
