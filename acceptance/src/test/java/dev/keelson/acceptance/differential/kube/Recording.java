package dev.keelson.acceptance.differential.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The real server's answers for the episodes of one kind: a compressed file with a line of JSON for each episode. */
final class Recording {
  private final Path file;
  /** By id and digest, because episodes of different seeds have the same id. */
  private final Map<String, Line> lines = new LinkedHashMap<>();

  record Line(String episode, String digest, List<Answer> answers) {}

  Recording(Path directory, Subject subject) throws IOException {
    file = directory.resolve(subject.id() + ".jsonl.gz");
    if (Files.exists(file)) {
      try (var in = new GZIPInputStream(Files.newInputStream(file))) {
        Json.MAPPER.readerFor(Line.class).<Line>readValues(in)
            .forEachRemaining(line -> lines.put(key(line.episode(), line.digest()), line));
      }
    }
  }

  /** The numbers of the recorded episodes. */
  List<Integer> numbers() {
    return lines.values().stream().map(Line::episode).distinct()
        .map(id -> Integer.valueOf(id.substring(id.indexOf('/') + 1))).toList();
  }

  /** Empty if the episode is not recorded, or had other requests then. */
  Optional<List<Answer>> answers(Episode episode) {
    return Optional.ofNullable(lines.get(key(episode.id(), episode.digest()))).map(Line::answers);
  }

  void put(Episode episode, List<Answer> answers) {
    lines.put(key(episode.id(), episode.digest()), new Line(episode.id(), episode.digest(), answers));
  }

  private static String key(String episode, String digest) {
    return episode + digest;
  }

  void clear() {
    lines.clear();
  }

  void save() throws IOException {
    Files.createDirectories(file.getParent());
    var partial = file.resolveSibling(file.getFileName() + ".partial");
    try (var out = new GZIPOutputStream(Files.newOutputStream(partial))) {
      for (var line : lines.values()) {
        out.write((Json.MAPPER.writeValueAsString(line) + "\n").getBytes(UTF_8));
      }
    }
    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
