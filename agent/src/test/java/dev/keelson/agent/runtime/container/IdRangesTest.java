package dev.keelson.agent.runtime.container;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IdRangesTest {
  @TempDir
  private Path pods;

  @TempDir
  private Path etc;

  /** Each call is that of a new agent. */
  private long allocate(String uid) throws IOException {
    return new IdRanges(pods, etc).allocate(uid);
  }

  @Test
  void a_range_belongs_to_its_pod_until_the_pods_directory_is_removed() throws IOException {
    assertEquals(List.of(65_536L, 131_072L, 65_536L), List.of(allocate("a"), allocate("b"), allocate("a")));
    Files.move(pods.resolve("a"), etc.resolve("removed"));
    assertEquals(OptionalLong.empty(), new IdRanges(pods, etc).find("a"));
    assertEquals(List.of(65_536L, 196_608L), List.of(allocate("c"), allocate("d")));
  }

  @Test
  void pods_that_start_together_get_different_ranges() {
    var ranges = new IdRanges(pods, etc);
    assertEquals(50, IntStream.range(0, 50).parallel()
        .mapToLong(pod -> assertDoesNotThrow(() -> ranges.allocate("u" + pod))).distinct().count());
  }

  @Test
  void the_subordinate_ids_of_other_users_are_left_out() throws IOException {
    Files.writeString(etc.resolve("subuid"), "# comment\nann:100000:65536\n");
    Files.writeString(etc.resolve("subgid"), "bob:196608:1");
    assertEquals(262_144, allocate("a"));
  }

  @Test
  void only_the_ids_of_the_user_kubelet_are_used_if_it_has_any() throws IOException {
    for (var file : List.of("subuid", "subgid")) {
      Files.writeString(etc.resolve(file), "kubelet:2147483648:131072\n");
    }
    assertEquals(List.of(2_147_483_648L, 2_147_549_184L), List.of(allocate("a"), allocate("b")));
    var full = assertThrows(IOException.class, () -> allocate("c")).toString();
    assertTrue(full.contains("could not find an empty slot"), full);
  }

  @Test
  void a_file_that_a_power_cut_has_damaged_is_replaced_and_stops_no_other_pod() throws IOException {
    Files.writeString(Files.createDirectory(pods.resolve("a")).resolve("first-host-id"), "655");
    Files.write(Files.createDirectory(pods.resolve("b")).resolve("first-host-id"), new byte[7]);
    assertEquals(List.of(65_536L, 131_072L, 196_608L), List.of(allocate("c"), allocate("a"), allocate("b")));
  }
}
