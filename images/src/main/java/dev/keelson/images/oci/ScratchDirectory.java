package dev.keelson.images.oci;

import dev.keelson.base.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;

/** A directory that holds blobs while they are built or checked. Closing it deletes them. Not thread-safe. */
public final class ScratchDirectory implements AutoCloseable {
  private static final int BUFFER_BYTES = 128 << 10;

  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private final Path directory;
  private Runnable beforeWrite = () -> { };

  private ScratchDirectory(Path directory) {
    this.directory = directory;
  }

  public static ScratchDirectory temporary() throws IOException {
    return new ScratchDirectory(Files.createTempDirectory("keelson-images"));
  }

  /** Uses a directory that the caller has locked, and deletes what a killed process left there. */
  public static ScratchDirectory at(Path directory) throws IOException {
    var scratch = new ScratchDirectory(Files.createDirectories(directory));
    scratch.clear();
    return scratch;
  }

  /** Runs a check before each block of a blob is written. The check throws to abort the write. */
  public void beforeEachWrite(Runnable check) {
    beforeWrite = check;
  }

  /** Returns a path for a temporary file that is not a blob. */
  public Path file(String name) {
    return directory.resolve(name);
  }

  public Blob write(String mediaType, byte[] content) throws IOException {
    return write(mediaType, out -> out.write(content));
  }

  public Blob write(String mediaType, Content content) throws IOException {
    var part = file("part");
    var hash = Sha256.newDigest();
    var checked = new DigestOutputStream(Files.newOutputStream(part), hash) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        beforeWrite.run();
        super.write(bytes, offset, length);
      }
    };
    try (var out = new BufferedOutputStream(checked, BUFFER_BYTES)) {
      content.writeTo(out);
    }
    var sha256 = Sha256.hex(hash);
    var file = Files.move(part, file(sha256), StandardCopyOption.ATOMIC_MOVE);
    return new Blob(mediaType, sha256, Files.size(file), file);
  }

  private void clear() throws IOException {
    try (var files = Files.newDirectoryStream(directory)) {
      for (var file : files) {
        Files.delete(file);
      }
    }
  }

  @Override
  public void close() throws IOException {
    clear();
    Files.delete(directory);
  }
}
