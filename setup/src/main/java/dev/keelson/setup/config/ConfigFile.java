package dev.keelson.setup.config;

import dev.keelson.base.TextFile;
import java.util.List;
import java.util.Map;

/**
 * One parsed file: the main one or a drop-in.
 *
 * @param sectionLines the line of each section's heading
 */
record ConfigFile(TextFile source, List<Entry> entries, Map<Program, Integer> sectionLines) {
  /** A setting and its position. Lines count from 1. */
  record Entry(Setting setting, int line, int lastLine, int indentation) {}

  List<Setting> settings() {
    return entries.stream().map(Entry::setting).toList();
  }
}
