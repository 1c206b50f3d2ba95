package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files atomically and durably. Several writers of one file need the directory's lock. */
public final class WholeFile {
  private WholeFile() {}

  /** For the owner's eyes only, from its first byte on. */
  public static void writeSecret(Path file, String text) throws IOException {
    write(file, text, "rw-------");
  }

  /** Takes the lock, for a file in a certificate directory, which servers may share. */
  public static void writeSharedSecret(Path file, String text) throws IOException {
    try (var _ = DirectoryLock.take(file.toAbsolutePath().resolveSibling(""))) {
      writeSecret(file, text);
    }
  }

  static void writePublic(Path file, String text) throws IOException {
    write(file, text, "rw-r--r--");
  }

  private static void write(Path file, String text, String permissions) throws IOException {
    var draft = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(draft);
    Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(draft, text, StandardCharsets.UTF_8);
    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
    force(draft);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    force(file.resolveSibling("")); // for its new name
  }

  private static void force(Path path) throws IOException {
    try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
