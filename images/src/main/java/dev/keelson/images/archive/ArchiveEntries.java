package dev.keelson.images.archive;

import static dev.keelson.images.archive.BadArchive.printable;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The files of a tar archive. Each is stored under its digest, so no name from the archive ever reaches the file
 * system.
 */
final class ArchiveEntries {
  /** Bounds the memory; an image has a few entries for each layer. */
  private static final int ENTRIES_MAX = 50_000;
  private static final int NAME_LENGTH_MAX = 512;
  private static final int LINKS_MAX = 8;
  private static final int HEADER_BYTES = 512;
  private static final int BUFFER_BYTES = 128 << 10;

  private interface IoSupplier<T> {
    T read() throws IOException;
  }

  private final Map<String, Blob> files = new HashMap<>();
  private final Map<String, String> links = new HashMap<>();

  private ArchiveEntries() {}

  static ArchiveEntries unpack(InputStream compressed, ScratchDirectory scratch) throws IOException {
    var entries = new ArchiveEntries();
    try (var in = readOrDamaged(() -> Decompression.open(compressed))) {
      in.mark(HEADER_BYTES);
      var header = readOrDamaged(() -> in.readNBytes(HEADER_BYTES));
      in.reset();
      if (!TarArchiveInputStream.matches(header, header.length)) {
        throw BadArchive.notAnImage(header.length == 0 ? "it is empty" : "it is not a tar file");
      }
      var tar = new TarArchiveInputStream(in, UTF_8.name());
      for (var count = 0; readOrDamaged(() -> tar.getNextEntry() != null); count++) {
        if (count == ENTRIES_MAX) {
          throw BadArchive.notAnImage("it has more than " + ENTRIES_MAX + " files");
        }
        entries.add(tar.getCurrentEntry(), tar, scratch);
      }
      readOrDamaged(() -> in.transferTo(OutputStream.nullOutputStream()));
    }
    return entries;
  }

  private void add(TarArchiveEntry entry, InputStream content, ScratchDirectory scratch) throws IOException {
    var name = normalize(entry.getName());
    if (entry.isSymbolicLink()) {
      // A link that leads outside fails only when it is followed, so that an exported root file system gets its own
      // error message.
      var target = entry.getLinkName();
      links.put(name,
          checkLength(target.startsWith("/") ? target : name.substring(0, name.lastIndexOf('/') + 1) + target));
    } else if (entry.isLink()) {
      links.put(name, normalize(entry.getLinkName()));
    } else if (entry.isFile()) {
      files.put(name, scratch.write(Blob.LAYER, out -> {
        var buffer = new byte[BUFFER_BYTES];
        for (int count; (count = readOrDamaged(() -> content.read(buffer))) >= 0; ) {
          out.write(buffer, 0, count);
        }
      }));
    }
  }

  /** Reports a read error as a damaged archive, to distinguish it from an error in writing the blobs. */
  private static <T> T readOrDamaged(IoSupplier<T> supplier) throws BadArchive {
    try {
      return supplier.read();
    } catch (BadArchive bad) {
      throw bad;
    } catch (IOException | IllegalArgumentException failed) {
      throw BadArchive.damaged(printable(Objects.toString(failed.getMessage(), "unexpected end of file")));
    }
  }

  private static String checkLength(String path) throws BadArchive {
    if (path.length() > NAME_LENGTH_MAX) {
      throw BadArchive.notAnImage("it has a path of " + path.length() + " characters");
    }
    return path;
  }

  /** Removes . and .. from a path. */
  private static String normalize(String path) throws BadArchive {
    var parts = new ArrayDeque<String>();
    var escapes = checkLength(path).startsWith("/");
    for (var part : path.split("/", -1)) {
      if (part.equals("..")) {
        escapes |= parts.pollLast() == null;
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    if (escapes) {
      throw new BadArchive("has the path " + printable(path)
          + ", which leads outside the archive: save the image again " + "from a source that you trust");
    }
    return String.join("/", parts);
  }

  Optional<Blob> find(String path) throws BadArchive {
    var name = normalize(path);
    for (var hops = 0; hops < LINKS_MAX && links.containsKey(name); hops++) {
      name = normalize(links.get(name));
    }
    return Optional.ofNullable(files.get(name));
  }

  Blob get(String path) throws BadArchive {
    return find(path).orElseThrow(() -> BadArchive.damaged(printable(path) + " is missing"));
  }

  static JsonNode json(Blob blob, String what) throws BadArchive {
    try {
      return Json.read(blob.file());
    } catch (IOException malformed) {
      throw BadArchive.damaged(what + " is not valid JSON, or too large");
    }
  }
}
