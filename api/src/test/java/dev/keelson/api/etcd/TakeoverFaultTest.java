package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.api.etcd.bolt.BoltWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class TakeoverFaultTest {
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void a_fatal_error_ends_the_wait_for_the_other_members(@TempDir Path home) throws Exception {
    Path database = Files.createDirectories(home.resolve("m0/member/snap")).resolve("db");
    try (var file = FileChannel.open(database, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      new BoltWriter(file).bucket("key", _ -> { }).finish();
    }
    var settings = ThreeMembers.onFreePorts(home, "127.0.51").settings(0);
    var exitCauses = new ExitCauses();
    exitCauses.fault("this member has lost its data", new IOException("replace it"));

    var failure = assertThrows(IOException.class, () -> RunningMember.start(settings, exitCauses));
    assertEquals("this member has lost its data: replace it", failure.getMessage());
  }
}
