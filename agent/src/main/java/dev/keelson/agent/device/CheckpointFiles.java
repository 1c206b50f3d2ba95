package dev.keelson.agent.device;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores records durably, one JSON file each; creates the directory on demand. One writer at a time per record. */
public record CheckpointFiles<T>(Path directory, Class<T> type) {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointFiles.class);
  private static final String SUFFIX = ".json";
  private static final String TEMP_SUFFIX = ".new";

  /** A lazy holder: a node without records never loads it. */
  private static final class Format {
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private Format() {}
  }

  /**
   * Returns all records by key, and deletes damaged files.
   *
   * @param consequence what such a deletion means, for the log
   */
  public Map<String, T> readAll(String consequence) throws IOException {
    var records = new HashMap<String, T>();
    for (var file : OwnedFiles.entries(directory)) {
      var name = file.getFileName().toString();
      if (name.endsWith(SUFFIX)) {
        var value = parse(Files.readAllBytes(file));
        value.ifPresent(found -> records.put(name.substring(0, name.length() - SUFFIX.length()), found));
        if (value.isEmpty()) {
          LOG.warn("Deleting the damaged checkpoint {}; {}", file, consequence);
          Files.delete(file);
        }
      }
    }
    return records;
  }

  private Optional<T> parse(byte[] content) {
    try {
      return Optional.ofNullable(Format.JSON.readValue(content, type));
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  public void write(String key, T value) throws IOException {
    Files.createDirectories(directory);
    AtomicFile.at(directory.resolve(key + SUFFIX)).withTempName(key + TEMP_SUFFIX)
        .write(Format.JSON.writeValueAsBytes(value));
  }

  public void delete(String key) throws IOException {
    Files.deleteIfExists(directory.resolve(key + TEMP_SUFFIX));
    Files.deleteIfExists(directory.resolve(key + SUFFIX));
  }
}
