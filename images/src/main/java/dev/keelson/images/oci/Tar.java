package dev.keelson.images.oci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes a reproducible tar stream: root owns every entry, and its time is 0. */
public final class Tar implements AutoCloseable {
  private final TarArchiveOutputStream out;

  /** Closing the tar stream closes {@code out}. */
  public Tar(OutputStream out) {
    this.out = new TarArchiveOutputStream(out, UTF_8.name());
    this.out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    this.out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
  }

  public void directory(String path, int mode) throws IOException {
    put(new TarArchiveEntry(path + "/", TarConstants.LF_DIR), mode, 0, _ -> {});
  }

  public void link(String path, String target) throws IOException {
    var entry = new TarArchiveEntry(path, TarConstants.LF_SYMLINK);
    entry.setLinkName(target);
    put(entry, 0777, 0, _ -> {});
  }

  public void file(String path, int mode, byte[] content) throws IOException {
    put(new TarArchiveEntry(path, TarConstants.LF_NORMAL), mode, content.length, to -> to.write(content));
  }

  public void file(String path, int mode, Path source) throws IOException {
    file(path, mode, source, Map.of());
  }

  /** Writes a file with extended attributes, whose values are encoded in UTF-8. */
  public void file(String path, int mode, Path source, Map<String, String> attributes) throws IOException {
    var entry = new TarArchiveEntry(path, TarConstants.LF_NORMAL);
    attributes.forEach((name, value) -> entry.addPaxHeader("SCHILY.xattr." + name, value));
    put(entry, mode, Files.size(source), to -> Files.copy(source, to));
  }

  private void put(TarArchiveEntry entry, int mode, long size, ScratchDirectory.Content content) throws IOException {
    entry.setMode(mode);
    entry.setSize(size);
    entry.setModTime(0);
    entry.setNames("", "");
    out.putArchiveEntry(entry);
    content.writeTo(out);
    out.closeArchiveEntry();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
