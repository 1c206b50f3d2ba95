package dev.keelson.raft.ratis.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SegmentChannelTest {
  private static final int MEBI = 1 << 20;

  @TempDir
  Path directory;

  @Test
  void entries_continue_the_file_and_zeros_follow_them_until_it_is_truncated() throws IOException {
    var expected = new ByteArrayOutputStream();
    expected.write(new byte[] {1, 2, 3});
    Path path = Files.write(directory.resolve("segment"), expected.toByteArray());
    FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE).position(3);
    try (var segment = new SegmentChannel(file)) {
      for (int size : new int[] {300, 5_000, MEBI - 5_303, 1, MEBI + 77, 300}) {
        byte[] entry = new byte[size];
        Arrays.fill(entry, (byte) 9);
        segment.write(ByteBuffer.wrap(entry));
        expected.write(entry);
        int allocated = Math.ceilDiv(expected.size(), MEBI) * MEBI;
        assertArrayEquals(Arrays.copyOf(expected.toByteArray(), allocated), Files.readAllBytes(path));
      }
      segment.truncate(segment.position());
    }
    assertArrayEquals(expected.toByteArray(), Files.readAllBytes(path));
    assertFalse(file.isOpen());
  }
}
