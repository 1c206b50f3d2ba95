package dev.keelson.orchestrator.client.files;

import dev.keelson.base.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;

/** Identifies a file by its content. The checksum is validated, so it is safe in paths. */
public record SharedFile(String sha256, long size) {
  public SharedFile {
    if (!sha256.matches("[0-9a-f]{64}") || size <= 0) {
      throw new IllegalArgumentException("a shared file needs a SHA-256 checksum in lower case, and a positive size");
    }
  }

  public static SharedFile of(Path file) throws IOException {
    var hash = Sha256.newDigest();
    try (var in = Files.newInputStream(file)) {
      long size = in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
      if (size == 0) {
        throw new IOException(file + " is empty");
      }
      return new SharedFile(Sha256.hex(hash), size);
    }
  }

  /** Whether the path exists and has this content. Reads all of it. */
  public boolean matches(Path file) throws IOException {
    return file.toFile().length() == size && equals(of(file));
  }
}
