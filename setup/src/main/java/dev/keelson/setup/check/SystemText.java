package dev.keelson.setup.check;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Reads files of the kernel and the distribution, any of which a machine may lack. */
final class SystemText {
  private SystemText() {}

  /** Empty if the file is missing or unreadable. */
  static Optional<String> read(Path file) {
    try (var raw = Files.newInputStream(file);
        var in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
      return Optional.of(TextFile.decodeLeniently(file.toString(), in.readNBytes(TextFile.BYTES_MAX)).text());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  static List<String> lines(Path file) {
    return read(file).orElse("").lines().map(String::strip).toList();
  }
}
