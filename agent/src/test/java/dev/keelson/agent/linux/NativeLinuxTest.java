package dev.keelson.agent.linux;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NativeLinuxTest {
  private static final int MEBIBYTE = 1 << 20;

  private final Linux linux = new NativeLinux();
  private Path directory = Path.of("/");

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    directory = made.toRealPath();
  }

  @Test
  void the_table_of_mounts_is_read() throws IOException {
    assertTrue(linux.mounts().stream().anyMatch(mount -> mount.target().equals(Path.of("/proc"))));
    assertEquals(Optional.of(new Mount(Path.of("/a"), Path.of("/with blank"), "ext4", "rw", true, "98:0")),
        Mount.parse("36 35 98:0 /a /with\\040blank rw,noatime shared:1 master:1 - ext4 /dev/root rw"));
    assertEquals(Optional.empty(), Mount.parse("something else"));
  }

  @Test
  void the_table_may_have_any_bytes() throws IOException {
    var table = Files.writeString(directory.resolve("mountinfo"), """
        36 35 98:0 /caf\u00e9\r/x//deleted /a\\012\\134040\u00ff$ rw - ext4 /dev/root rw
        37 35 0:4 net:[4026531840] /run/netns/a rw - nsfs nsfs rw
        """, StandardCharsets.ISO_8859_1);
    var mounts = Mount.readTable(table);
    assertEquals(2, mounts.size());
    assertEquals(Path.of(URI.create("file:///caf%E9%0D/x/deleted")), mounts.getFirst().root());
    assertEquals(Path.of(URI.create("file:///a%0A%5C040%FF$")), mounts.getFirst().target());
  }

  @Test
  void a_mount_whose_names_are_not_text_is_found_and_unmounted() throws IOException {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var target = Files.createDirectory(OddTrees.named(directory, "%FF%0D%20"));
    linux.bind(Files.createDirectory(OddTrees.named(directory, "caf%E9")), target);
    try {
      assertTrue(linux.mounts().stream().map(Mount::target).anyMatch(target::equals));
    } finally {
      linux.unmount(target);
    }
  }

  @Test
  void a_mount_point_is_recognized_without_the_table() throws IOException {
    assertTrue(linux.isMountPoint(Path.of("/proc")));
    assertFalse(linux.isMountPoint(Files.createDirectory(directory.resolve("plain"))));
  }

  @Test
  void lines_of_the_table_may_span_buffers() throws IOException {
    var targets = IntStream.range(0, 1_000).mapToObj(i -> Path.of("/pods/" + i)).toList();
    var table = Files.write(directory.resolve("mountinfo"),
        targets.stream().map(target -> "36 35 0:9 / " + target + " rw - tmpfs tmpfs rw").toList());
    assertEquals(targets, Mount.readTable(table).stream().map(Mount::target).toList());
  }

  @Test
  void links_are_followed_only_below_the_directory() throws IOException {
    var top = directory.resolve("top");
    Files.createDirectories(top.resolve("a"));
    Files.writeString(directory.resolve("outside"), "no");
    Files.writeString(top.resolve("a/file"), "yes");
    Files.createSymbolicLink(top.resolve("in"), Path.of("a/file"));
    Files.createSymbolicLink(top.resolve("out"), Path.of("../outside"));
    Files.createSymbolicLink(top.resolve("far"), directory.resolve("outside"));
    try (var opened = linux.openBelow(top, Path.of("in"))) {
      Files.delete(top.resolve("in"));
      assertEquals("yes", Files.readString(opened.path()));
    }
    for (var out : new String[] {"out", "far", "..", "/"}) {
      var refusal = assertThrows(LinuxFailure.class, () -> linux.openBelow(top, Path.of(out)).close());
      assertEquals(LinuxFailure.EXDEV, refusal.errno());
    }
    assertThrows(NoSuchFileException.class, () -> linux.openBelow(top, Path.of("none")).close());
  }

  @Test
  void a_file_uses_what_is_written_and_shares_it_among_its_names() throws IOException {
    var file = directory.resolve("file");
    var bytes = new byte[MEBIBYTE];
    new Random(1).nextBytes(bytes);
    try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(bytes));
      channel.write(ByteBuffer.wrap(bytes), 1L << 30);
      channel.force(true);
    }
    long used = FileTree.footprint(directory).bytes();
    assertTrue(used >= 2 * MEBIBYTE && used < 1 << 30, () -> used + " bytes");
    Files.createLink(directory.resolve("other"), file);
    assertEquals(used / MEBIBYTE, FileTree.footprint(directory).bytes() / MEBIBYTE);
  }

  @Test
  void what_is_mounted_can_be_unmounted_and_who_may_not_mount_hears_it() throws IOException {
    var memory = Files.createDirectory(directory.resolve("memory"));
    if (!Privilege.mounts()) {
      var refusal = assertThrows(LinuxFailure.class, () -> linux.mountTmpfs(memory, "")).toString();
      assertTrue(refusal.endsWith("Operation not permitted; the agent has to run as root"), refusal);
      abort("mounting needs CAP_SYS_ADMIN");
    }
    var shown = Files.createDirectory(directory.resolve("shown"));
    linux.mountTmpfs(memory, "size=65536");
    try {
      Files.writeString(memory.resolve("file"), "x");
      assertThrows(IOException.class, () -> Files.write(memory.resolve("large"), new byte[MEBIBYTE]));
      linux.bind(memory, shown);
      try {
        assertEquals("x", Files.readString(shown.resolve("file")));
      } finally {
        linux.unmount(shown);
      }
    } finally {
      linux.unmount(memory);
    }
    assertFalse(Files.exists(memory.resolve("file")) || Files.exists(shown.resolve("file")));
    assertTrue(linux.mounts().stream().noneMatch(mount -> mount.target().startsWith(directory)));
    var refusal = assertThrows(LinuxFailure.class, () -> linux.unmount(memory)).toString();
    assertTrue(refusal.contains("cannot unmount " + memory), refusal);
  }
}
