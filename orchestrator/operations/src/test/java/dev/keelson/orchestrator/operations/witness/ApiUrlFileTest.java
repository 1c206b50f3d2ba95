package dev.keelson.orchestrator.operations.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.etcd.local.LocalMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApiUrlFileTest {
  private static final LocalMember A = new LocalMember(1, "a", List.of("https://a:2380"), List.of(), false);
  private static final LocalMember B = new LocalMember(2, "b", List.of("https://b:2380"), List.of(), false);

  private final List<LocalMember> queried = new ArrayList<>();
  private final Set<LocalMember> down = new HashSet<>();

  private ApiUrlFile open(Path data) throws IOException {
    Files.createDirectories(data.resolve("member"));
    return new ApiUrlFile(data, member -> {
      queried.add(member);
      return Optional.of(member.peerUrls().getFirst().replace("2380", "6443")).filter(_ -> !down.contains(member));
    });
  }

  @Test
  void a_server_is_queried_until_it_responds_and_when_it_moves(@TempDir Path data) throws IOException {
    var directory = open(data);
    down.add(B);
    assertEquals(List.of("https://a:6443"), directory.refresh(List.of(A, B)));
    down.clear();
    assertEquals(List.of("https://a:6443", "https://b:6443"), directory.refresh(List.of(A, B)));
    var moved = new LocalMember(1, "a", List.of("https://c:2380"), List.of(), false);
    assertEquals(List.of("https://c:6443", "https://b:6443"), directory.refresh(List.of(moved, B)));
    assertEquals(List.of(A, B, B, moved), queried);
  }

  @Test
  void a_restart_keeps_a_server_that_is_down_and_drops_one_that_was_removed(@TempDir Path data) throws IOException {
    open(data).refresh(List.of(A, B));
    down.add(B);
    open(data).refresh(List.of(B));
    assertEquals(List.of("https://b:6443"), ApiUrlFile.read(data));
  }
}
