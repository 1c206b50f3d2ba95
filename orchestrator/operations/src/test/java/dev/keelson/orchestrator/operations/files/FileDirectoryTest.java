package dev.keelson.orchestrator.operations.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.SharedFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileDirectoryTest {
  private static final SharedFile FILE = new SharedFile(Sha256.hex("abc"), 3);
  private static final FileCatalog.Snapshot EMPTY = new FileCatalog.Snapshot("", List.of());
  private static final FileCatalog.Snapshot LISTED =
      new FileCatalog.Snapshot("1", List.of(new FileCatalog.Entry("x", FILE, 1)));

  private final List<Long> fetched = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  @TempDir
  private Path directory;

  private FileDirectory started() {
    return new FileDirectory("a", directory, (_, offset, _) -> {
      fetched.add(offset);
      return new byte[] {(byte) ('a' + offset)};
    }, () -> { }, () -> now);
  }

  @Test
  void a_transfer_resumes_after_a_restart_and_then_no_pass_is_scheduled() throws Exception {
    assertTrue(started().write(FILE, 0, "a".getBytes(UTF_8)));
    var files = started();
    assertEquals(Optional.empty(), files.reconcile(LISTED));
    assertEquals(List.of(1L, 2L), fetched);
    assertTrue(files.has(FILE));
    assertEquals(Optional.empty(), files.reconcile(EMPTY));
    assertFalse(files.has(FILE));
  }

  @Test
  void an_abandoned_upload_is_deleted_after_the_grace_period_and_foreign_files_stay() throws Exception {
    Files.createFile(directory.resolve("notes"));
    assertTrue(started().write(FILE, 0, "a".getBytes(UTF_8)));
    var files = started();
    now = now.plus(files.reconcile(EMPTY).orElseThrow());
    assertEquals(2, requireNonNull(directory.toFile().list()).length);
    assertEquals(Optional.empty(), files.reconcile(EMPTY));
    assertEquals(List.of("notes"), List.of(requireNonNull(directory.toFile().list())));
  }

  @Test
  void a_file_that_is_uploaded_again_survives_the_removal_of_its_old_entry() throws Exception {
    var files = started();
    var _ = files.reconcile(LISTED);
    assertFalse(files.write(FILE, 0, "abc".getBytes(UTF_8)));
    var _ = files.reconcile(LISTED);
    var _ = files.reconcile(EMPTY);
    assertTrue(files.has(FILE));
  }
}
