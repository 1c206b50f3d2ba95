package dev.keelson.orchestrator.generator.tables;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A line of an input file, without trailing white space. */
record Line(Path file, int number, String text) {
  /** Reads a file, ignoring a byte order mark and carriage returns. */
  static List<Line> readAll(Path file) throws IOException {
    try {
      var lines = new ArrayList<Line>();
      Files.readString(file).replaceFirst("^\\uFEFF", "").lines()
          .forEach(text -> lines.add(new Line(file, lines.size() + 1, text.stripTrailing())));
      return lines;
    } catch (NoSuchFileException _) {
      throw new BadInput(file + ": no such file");
    } catch (CharacterCodingException _) {
      throw new BadInput(file + ": the file is not UTF-8 text");
    }
  }

  /** Reads a file without its blank lines and {@code #} comments. */
  static List<Line> readSettings(Path file) throws IOException {
    return readAll(file).stream().filter(line -> !line.text.matches("\\s*(#.*)?")).toList();
  }

  List<String> words() {
    return List.of(text.strip().split("\\s+", -1));
  }

  BadInput error(String problem) {
    return new BadInput(file + ":" + number + ": " + problem);
  }
}
