package dev.keelson.orchestrator.operations.shared;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Converts records to JSON and back. Unknown fields are ignored, because a newer server may have written them. */
public final class Records {
  private static final ObjectMapper JSON = new ObjectMapper()
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
      .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
      .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

  private Records() {}

  public static byte[] encode(Object record) {
    try {
      return JSON.writeValueAsBytes(record);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Empty if the bytes are not such a record. */
  public static <T> Optional<T> decode(byte[] json, Class<T> type) {
    try {
      return Optional.ofNullable(JSON.readValue(json, type));
    } catch (IOException malformed) {
      return Optional.empty();
    }
  }

  /** Empty if the file does not exist. */
  public static <T> Optional<T> read(Path file, Class<T> type) throws IOException {
    return !Files.exists(file) ? Optional.empty() : Optional.of(decode(TextFile.bytes(file), type).orElseThrow(
        () -> new IOException(file + " is damaged: restore it from a backup, or delete it")));
  }

  /** Writes the file atomically, with mode 600. */
  public static void write(Path file, Object record) throws IOException {
    AtomicFile.writeSecret(file, new String(encode(record), StandardCharsets.UTF_8) + "\n");
  }
}
