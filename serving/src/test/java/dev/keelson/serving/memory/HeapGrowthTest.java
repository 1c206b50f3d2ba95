package dev.keelson.serving.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HeapGrowthTest {
  private static final int PIECE_BYTES = 16 << 10;
  private static final int HELD_PIECES = (40 << 20) / PIECE_BYTES;
  private static final int ALL_PIECES = (1 << 30) / PIECE_BYTES;
  private static final int MEGABYTES_AT_REST = 40;
  private static final int LOOKS = 1_000;

  /**
   * Holds 40 MB, each byte of which gets old before it goes, and says how many megabytes the heap takes then. With an
   * argument, it drops everything and waits until the heap has become small by itself.
   */
  public static void main(String[] arguments) throws InterruptedException {
    Footprint.limit(Footprint.Profile.CLIENT, Duration.ofMillis(100), () -> 0);
    var held = new ArrayDeque<byte[]>();
    for (int i = 0; i < ALL_PIECES; i++) {
      held.add(new byte[PIECE_BYTES]);
      if (held.size() > HELD_PIECES) {
        held.remove();
      }
    }
    if (arguments.length > 0) {
      held.clear();
      for (int i = 0; i < LOOKS && megabytes() > MEGABYTES_AT_REST; i++) {
        Thread.sleep(50);
      }
    }
    System.out.print(megabytes());
  }

  private static long megabytes() {
    return Runtime.getRuntime().totalMemory() >> 20;
  }

  /** How many megabytes the heap takes in the end, of so many that it may. */
  private static int grown(int most, String... arguments) throws IOException, InterruptedException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var options = Stream.of(java, "-XX:+UseSerialGC", "-Xms32m", "-Xmx" + most + "m", "-XX:MaxNewSize=16m",
        "-XX:-ShrinkHeapInSteps", "--enable-native-access=ALL-UNNAMED",
        "-cp", System.getProperty("java.class.path"), HeapGrowthTest.class.getName());
    var process = new ProcessBuilder(Stream.concat(options, Arrays.stream(arguments)).toList())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var megabytes = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor());
    return Integer.parseInt(megabytes);
  }

  /** It grows on until the notice is heard, which takes a while on a busy machine. */
  @Test
  void a_heap_does_not_grow_to_its_limit_because_of_what_nobody_needs() throws IOException, InterruptedException {
    int megabytes = grown(900);
    assertTrue(megabytes < 600, () -> megabytes + " MB");
  }

  @Test
  void a_program_at_rest_gives_back_what_its_work_took() throws IOException, InterruptedException {
    int megabytes = grown(900, "rest");
    assertTrue(megabytes <= MEGABYTES_AT_REST, () -> megabytes + " MB");
  }

  /** As with KEELSON_HEAP=128m. */
  @Test
  void a_small_heap_is_no_reason_not_to_start() throws IOException, InterruptedException {
    int megabytes = grown(128);
    assertTrue(megabytes <= 128, () -> megabytes + " MB");
  }
}
