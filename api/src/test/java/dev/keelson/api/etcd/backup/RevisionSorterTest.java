package dev.keelson.api.etcd.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RevisionSorterTest {
  @TempDir
  private Path directory;

  /** More runs than a process may open files, and than fit into memory with a value each. */
  @Test
  void sorts_more_runs_than_can_be_open_as_files() throws IOException {
    int keys = 70_000;
    var revisions = new ArrayList<Long>();
    for (long revision = 1; revision <= keys; revision++) {
      revisions.add(revision);
    }
    Collections.shuffle(revisions, new Random(1));
    assertSorted(revisions, 1, 20);
  }

  @Test
  void reads_values_that_are_longer_than_what_is_read_ahead() throws IOException {
    assertSorted(List.of(5L, 3L, 9L, 1L, 7L, 2L), 300_000, 200_000);
  }

  @Test
  void numbers_the_changes_of_one_revision() throws IOException {
    var places = new ArrayList<String>();
    try (var sorter = new RevisionSorter(directory, 1)) {
      for (long revision : new long[] {2, 3, 2, 2}) {
        sorter.add(version(revision, 10));
      }
      assertEquals(3, sorter.mergeInto((revision, sub, _) -> places.add(revision + "_" + sub)));
    }
    assertEquals(List.of("2_0", "2_1", "2_2", "3_0"), places);
  }

  private void assertSorted(List<Long> revisions, long runBytesMax, int valueBytes) throws IOException {
    var sorted = new ArrayList<Long>();
    try (var sorter = new RevisionSorter(directory, runBytesMax)) {
      for (long revision : revisions) {
        sorter.add(version(revision, valueBytes));
      }
      sorter.mergeInto((revision, _, message) -> {
        assertArrayEquals(message(version(revision, valueBytes)), message);
        sorted.add(revision);
      });
    }
    assertEquals(revisions.stream().sorted().toList(), sorted);
    try (var left = Files.list(directory)) {
      assertEquals(List.of(), left.toList());
    }
  }

  private static KeyValue version(long revision, int valueBytes) {
    var value = new byte[valueBytes];
    new Random(revision).nextBytes(value);
    return KeyValue.of(Bytes.utf8("key-" + revision), revision, revision, 1, Bytes.wrap(value), 0);
  }

  private static byte[] message(KeyValue kv) {
    var message = new byte[kv.wireSize()];
    kv.writeTo(message, 0);
    return message;
  }
}
