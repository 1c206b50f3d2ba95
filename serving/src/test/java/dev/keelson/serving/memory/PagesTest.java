package dev.keelson.serving.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PagesTest {
  private static final int ARRAY_BYTES = 256 << 10;

  private final Pages pages = new Pages();

  /** Released pages read as zeros, so ones show what has stayed. */
  @Test
  void only_pages_inside_the_array_are_released() {
    var arrays = IntStream.range(0, 21).mapToObj(_ -> ones()).toList();
    long zeros = 0;
    for (int i = 1; i < arrays.size(); i += 2) {
      byte[] array = arrays.get(i);
      pages.release(array);
      zeros += IntStream.range(0, array.length).filter(at -> array[at] == 0).count();
    }
    assertTrue(zeros > 4L * ARRAY_BYTES, zeros + " bytes were released");
    for (int i = 0; i < arrays.size(); i += 2) {
      assertArrayEquals(ones(), arrays.get(i));
    }
  }

  private static byte[] ones() {
    var array = new byte[ARRAY_BYTES];
    Arrays.fill(array, (byte) 1);
    return array;
  }

  @Test
  void the_files_of_this_process_are_found_and_can_be_unmapped() throws IOException {
    var files = ProgramFiles.read(Path.of("/proc/self"));
    files.forEachClean(pages::unmap);
    assertFalse(found(files).isEmpty());
  }

  @Test
  void only_unchanged_read_only_mappings_of_the_programs_files_are_unmapped(@TempDir Path process) throws IOException {
    var smaps = """
        1000-2000 r-xp 00000000 fe:00 1   /jdk/lib/server/libjvm.so
        Anonymous:             0 kB
        2000-3000 r--p 00001000 fe:00 1   /jdk/lib/server/libjvm.so
        Anonymous:           920 kB
        3000-4000 rw-p 00000000 fe:00 2   /lib/etcd.aot
        Anonymous:             0 kB
        4000-a000 r--p 00001000 fe:00 2   /lib/etcd.aot
        Anonymous:             0 kB
        a000-b000 r--s 00000000 fe:00 3   /data/snapshot.db
        Anonymous:             0 kB
        b000-c000 r--p 00000000 00:00 0
        Anonymous:             0 kB
        c000-d000 r--p 00001000 fe:00 4   /lib/librocksdbjni-linux64.so
        Anonymous:             0 kB
        Swap:                  4 kB
        """;
    var maps = smaps.replaceAll("(Anonymous|Swap).*\n", "");
    Files.writeString(process.resolve("smaps"), smaps);
    Files.writeString(process.resolve("maps"), maps);
    var files = ProgramFiles.read(process);
    assertEquals(List.of("1000+1000", "4000+6000"), found(files));

    Files.writeString(process.resolve("maps"), maps.replace("4000-a000 r--p", "4000-a000 rw-p"));
    assertEquals(List.of("1000+1000"), found(files));
  }

  private static List<String> found(ProgramFiles files) throws IOException {
    var found = new ArrayList<String>();
    files.forEachClean((address, bytes) -> found.add("%x+%x".formatted(address, bytes)));
    return found;
  }
}
