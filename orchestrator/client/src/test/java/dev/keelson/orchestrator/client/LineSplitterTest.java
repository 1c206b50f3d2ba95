package dev.keelson.orchestrator.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.seeds.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

final class LineSplitterTest {
  /** Gives as many bytes at a time as it likes. */
  private static final class Drops extends ByteArrayInputStream {
    private final Random random;

    Drops(byte[] bytes, Random random) {
      super(bytes);
      this.random = random;
    }

    @Override
    public synchronized int read(byte[] target, int offset, int length) {
      assertTrue(length > 0);
      return super.read(target, offset, 1 + random.nextInt(length));
    }
  }

  @Seeds(100)
  void lines_are_as_they_were_written_however_they_arrive(long seed) throws IOException {
    var random = new Random(seed);
    var written = IntStream.range(0, random.nextInt(30))
        .mapToObj(i -> i + "x".repeat(random.nextInt(4) == 0 ? random.nextInt(200_000) : random.nextInt(900))).toList();
    var text = String.join("\n", written) + (random.nextBoolean() ? "\n" : "");
    var lines = new LineSplitter(new Drops(text.getBytes(StandardCharsets.UTF_8), random));
    List<String> read = new ArrayList<>();
    while (lines.next()) {
      read.add(new String(lines.buffer(), lines.start(), lines.length(), StandardCharsets.UTF_8));
    }
    assertEquals(written, written.isEmpty() ? List.of() : read);
    assertFalse(lines.next());
  }
}
