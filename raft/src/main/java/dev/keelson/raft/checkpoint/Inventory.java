package dev.keelson.raft.checkpoint;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Files of an interrupted checkpoint transfer that arrived completely and need not be sent again. They are compared by
 * checksum, because each leader numbers its files by itself.
 *
 * @param checksums the CRC-32C of each file, by path
 */
record Inventory(Map<String, Integer> checksums) {
  private static final int BUFFER_BYTES = 256 << 10;

  Inventory {
    checksums = Map.copyOf(checksums);
  }

  /** Removes unfinished files, and computes the checksums of the others. */
  static Inventory scan(Path directory) throws IOException {
    Map<String, Integer> checksums = new TreeMap<>();
    if (Files.exists(directory)) {
      for (Path file : FileTrees.files(directory)) {
        if (file.toString().endsWith(CheckpointReceiver.UNFINISHED)) {
          Files.delete(file);
        } else {
          checksums.put(FileTrees.name(directory, file), checksum(file));
        }
      }
    }
    return new Inventory(checksums);
  }

  boolean has(String path, Path file) throws IOException {
    Integer known = checksums.get(path);
    return known != null && known == checksum(file);
  }

  byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (Map.Entry<String, Integer> file : checksums.entrySet()) {
        out.writeUTF(file.getKey());
        out.writeInt(file.getValue());
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  static Inventory of(byte[] bytes) throws IOException {
    Map<String, Integer> checksums = new TreeMap<>();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      while (in.available() > 0) {
        checksums.put(in.readUTF(), in.readInt());
      }
    }
    return new Inventory(checksums);
  }

  private static int checksum(Path file) throws IOException {
    CRC32C sum = new CRC32C();
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        sum.update(buffer, 0, read);
      }
    }
    return (int) sum.getValue();
  }
}
