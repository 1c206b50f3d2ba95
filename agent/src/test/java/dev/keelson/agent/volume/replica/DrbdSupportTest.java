package dev.keelson.agent.volume.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.volume.replica.DrbdSupport.Lack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrbdSupportTest {
  @Test
  void it_names_the_first_thing_that_is_missing_and_notices_an_installation(@TempDir Path root) throws IOException {
    var programs = new HashSet<>(Set.of("modprobe"));
    assertEquals(Optional.of(Lack.HOST), new DrbdSupport(root, programs::contains).lack());

    for (var link : List.of("self/ns/pid", "self/ns/net", "1/ns/net")) {
      Files.createSymbolicLink(prepare(root, "proc/" + link), Path.of("pid:[4026531836]"));
    }
    Files.writeString(prepare(root, "proc/sys/kernel/osrelease"), "6.12\n");
    var support = new DrbdSupport(root, programs::contains);
    assertEquals(Optional.of(Lack.PROGRAMS), support.lack());
    programs.add("drbdadm");
    assertEquals(Optional.of(Lack.MODULE), support.lack());
    Files.writeString(prepare(root, "lib/modules/6.12/modules.dep"), "kernel/drivers/block/drbd/drbd.ko.xz:\n");
    assertEquals(Optional.empty(), support.lack());
    Files.writeString(root.resolve("proc/drbd"), "version: 9.2.12 (api:2/proto:86-122)\n");
    assertEquals(Optional.of(Lack.VERSION), support.lack());
  }

  private static Path prepare(Path root, String file) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    return root.resolve(file);
  }
}
