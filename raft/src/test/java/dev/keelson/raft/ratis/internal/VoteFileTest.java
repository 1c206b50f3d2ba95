package dev.keelson.raft.ratis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.raft.disk.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VoteFileTest {
  private final List<String> faults = new ArrayList<>();

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "824061b633cb19be"})
  void ratis_reads_what_was_saved(String candidate) throws IOException {
    var vote = RaftStorageMetadata.valueOf(7, RaftPeerId.valueOf(candidate));
    try (var storage = replaced()) {
      storage.getMetadataFile().persist(vote);
    }
    try (var storage = open()) {
      assertEquals(vote, storage.getMetadataFile().getMetadata());
    }
  }

  @Test
  void a_full_disk_stops_the_member_and_keeps_the_earlier_vote() throws IOException {
    var vote = RaftStorageMetadata.valueOf(7, RaftPeerId.valueOf("a"));
    try (var storage = replaced()) {
      storage.getMetadataFile().persist(vote);
      Files.createSymbolicLink(file().resolveSibling(LogFiles.VOTE + ".tmp"), Path.of("/dev/full"));
      assertThrows(IOException.class,
          () -> storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(8, RaftPeerId.valueOf("b"))));
      assertEquals(List.of("the log cannot be written"), faults);
    }
    try (var storage = open()) {
      assertEquals(vote, storage.getMetadataFile().getMetadata());
    }
  }

  private RaftStorage replaced() throws IOException {
    var storage = open();
    RatisInternals.replaceVoteFile(storage, file(), (what, _) -> faults.add(what));
    return storage;
  }

  private RaftStorage open() throws IOException {
    var storage =
        RaftStorage.newBuilder().setDirectory(directory.toFile()).setOption(RaftStorage.StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.ZERO).build();
    storage.initialize();
    return storage;
  }

  private Path file() {
    return directory.resolve("current").resolve(LogFiles.VOTE);
  }
}
