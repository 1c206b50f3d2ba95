package dev.keelson.agent.linux;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks and removal on real directories. */
final class FileTreeTest {
  private static final int MEBIBYTE = 1 << 20;

  /** With seven bytes a level, more than twice PATH_MAX. */
  private static final int LEVELS = 1_500;

  private Path top = Path.of("/");
  private Path outside = Path.of("/");

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    top = Files.createDirectory(made.toRealPath().resolve("top"));
    outside = Files.createDirectory(made.toRealPath().resolve("outside"));
    Files.setPosixFilePermissions(OddTrees.fill(outside.resolve("precious"), MEBIBYTE),
        PosixFilePermissions.fromString("rw-------"));
  }

  @AfterEach
  void remove() throws IOException {
    Removal.deleteTree(top);
  }

  @Test
  void names_are_bytes() throws IOException {
    OddTrees.fill(OddTrees.named(top, "caf%E9"), MEBIBYTE);
    OddTrees.fill(Files.createDirectory(OddTrees.named(top, "%FF%0A%0D")).resolve("file"), MEBIBYTE);
    var footprint = FileTree.footprint(top);
    assertEquals(4, footprint.files());
    assertEquals(2, footprint.bytes() / MEBIBYTE);
    Removal.deleteTree(OddTrees.named(top, "%FF%0A%0D"));
    assertEquals(2, FileTree.footprint(top).files());
  }

  @Test
  void a_tree_deeper_than_any_path_is_counted_and_removed() throws IOException {
    var chain = Files.createDirectory(top.resolve("chain"));
    Files.createDirectories(top.resolve("deleted-0/taken"));
    OddTrees.bury(chain, LEVELS);
    assertEquals(4 + 3 * LEVELS, FileTree.footprint(top).files());
    Removal.deleteTree(top);
    assertFalse(Files.exists(top));
    assertEquals(Footprint.NONE, FileTree.footprint(top));
  }

  @Test
  void depth_does_not_cost_descriptors() throws IOException {
    OddTrees.bury(top, 200);
    var most = new AtomicLong();
    try (var opened = OpenDirectory.open(top)) {
      FileTree.walk(opened, (_, _, _) -> most.accumulateAndGet(descriptorsIn(top), Math::max));
    }
    assertEquals(FileTree.OPEN_LEVELS_MAX + 1, most.get());
    assertEquals(0, descriptorsIn(top));
  }

  private static long descriptorsIn(Path directory) throws IOException {
    try (var descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors.filter(descriptor -> {
        try {
          return Files.readSymbolicLink(descriptor).startsWith(directory);
        } catch (IOException closed) {
          return false;
        }
      }).count();
    }
  }

  @Test
  void links_are_not_followed() throws IOException {
    Files.createSymbolicLink(top.resolve("link"), outside);
    assertEquals(2, FileTree.footprint(top).files());
    Removal.deleteTree(top);
    Removal.deleteTree(Files.createSymbolicLink(top, outside));
    assertTrue(Files.exists(outside.resolve("precious")));
  }

  @Test
  void a_name_that_is_replaced_by_a_link_during_the_walk_leads_nowhere() throws IOException {
    Files.createDirectory(top.resolve("directory"));
    Files.createFile(top.resolve("file"));
    var seen = new ArrayList<String>();
    try (var opened = OpenDirectory.open(top)) {
      FileTree.walk(opened, (directory, name, status) -> {
        seen.add(name.toString());
        if (!status.isLink()) {
          Files.delete(top.resolve(name.toString()));
          Files.createSymbolicLink(top.resolve(name.toString()),
              status.isDirectory() ? outside : outside.resolve("precious"));
        }
        directory.changeGroup(name, status.group(), _ -> 0777);
      });
    }
    assertEquals(List.of("directory", "file"), seen.stream().distinct().sorted().toList());
    assertEquals("rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(outside.resolve("precious"))));
  }

  @Test
  void a_directory_that_is_moved_up_does_not_lead_the_walk_above_the_top() throws IOException {
    var bottom = Files.createDirectories(top.resolve("d/".repeat(FileTree.OPEN_LEVELS_MAX + 5)));
    Files.createFile(bottom.resolve("last"));
    var seen = new ArrayList<String>();
    try (var opened = OpenDirectory.open(top)) {
      FileTree.walk(opened, (_, name, _) -> {
        seen.add(name.toString());
        if (name.toString().equals("last") && Files.exists(bottom)) {
          Files.move(bottom, top.resolve("moved"));
        }
      });
    }
    assertEquals(List.of("d", "last"), seen.stream().filter(name -> !name.equals("moved")).distinct().toList());
  }

  @Test
  void mounts_are_neither_counted_nor_emptied() throws IOException {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var linux = new NativeLinux();
    var shown = Files.createDirectory(top.resolve("shown"));
    var file = Files.createFile(top.resolve("file"));
    linux.bind(outside, shown);
    linux.bind(outside.resolve("precious"), file);
    try {
      assertEquals(1, FileTree.footprint(top).files());
      assertThrows(LinuxFailure.class, () -> Removal.deleteTree(top));
      assertThrows(LinuxFailure.class, () -> Removal.deleteTree(shown));
      assertTrue(Files.exists(outside.resolve("precious")));
    } finally {
      linux.unmount(shown);
      linux.unmount(file);
    }
  }
}
