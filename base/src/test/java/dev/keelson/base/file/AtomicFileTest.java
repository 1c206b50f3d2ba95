package dev.keelson.base.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {
  @Test
  void a_failed_write_keeps_the_old_content_and_leaves_no_draft(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("f"), "old");
    var writer = AtomicFile.at(file);
    assertThrows(IOException.class, () -> writer.write(out -> {
      out.write(1);
      throw new IOException("full");
    }));
    assertEquals("old", Files.readString(file));
    assertFalse(Files.exists(directory.resolve("f.new")));
  }

  @Test
  void a_draft_is_private_until_it_gets_its_mode(@TempDir Path directory) throws IOException {
    var file = directory.resolve("f");
    AtomicFile.at(file).withHiddenTempName().withMode("rwxrw-r--")
        .write(_ -> assertEquals("rw-------", mode(directory.resolve(".f.part"))));
    assertEquals("rwxrw-r--", mode(file));
  }

  @Test
  void symbolic_links_are_not_followed(@TempDir Path directory) throws IOException {
    var other = Files.writeString(directory.resolve("other"), "other");
    var file = Files.createSymbolicLink(directory.resolve("f"), other);
    Files.createSymbolicLink(directory.resolve("f.new"), other);
    AtomicFile.writeSecret(file, "secret");
    assertEquals("secret", Files.readString(file));
    assertEquals("rw-------", mode(file));
    assertEquals("other", Files.readString(other));
  }

  /** Ratis interrupts threads that may be saving a vote. */
  @Test
  void an_interrupt_stays_pending_and_does_not_fail_the_write(@TempDir Path directory) throws IOException {
    var file = directory.resolve("f");
    boolean pending;
    Thread.currentThread().interrupt();
    try {
      AtomicFile.commit(Files.writeString(directory.resolve("f.tmp"), "vote"), file);
    } finally {
      pending = Thread.interrupted();
    }
    assertTrue(pending);
    assertEquals("vote", Files.readString(file));
  }

  @Test
  void a_new_file_replaces_no_other(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("f"), "old");
    var draft = Files.writeString(directory.resolve("draft"), "new");
    assertThrows(FileAlreadyExistsException.class, () -> AtomicFile.commitNew(draft, file));
    assertEquals("old", Files.readString(file));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
