package dev.keelson.agent.cgroup;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the files of one control group. */
final class ControlFiles {
  private ControlFiles() {}

  static void write(Path directory, String file, Object value) throws IOException {
    Files.writeString(directory.resolve(file), value.toString());
  }

  /** Writes a setting that not every kernel has. */
  static void writeIfPresent(Path directory, String file, Object value) throws IOException {
    if (Files.exists(directory.resolve(file))) {
      write(directory, file, value);
    }
  }

  static Set<String> words(Path directory, String file) throws IOException {
    return Stream.of(text(directory, file).split(" ")).filter(word -> !word.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns "" if the file does not exist. */
  static String text(Path directory, String file) throws IOException {
    try {
      return Files.readString(directory.resolve(file)).strip();
    } catch (NoSuchFileException _) {
      return "";
    }
  }

  /** Returns 0 if the file does not exist or contains {@code max}. */
  static long number(Path directory, String file) throws IOException {
    var text = text(directory, file);
    return text.isEmpty() || text.equals("max") ? 0 : Long.parseLong(text);
  }

  /** Parses a file with lines of the form {@code NAME NUMBER}. */
  static Map<String, Long> keyedValues(Path directory, String file) throws IOException {
    var keyedValues = new HashMap<String, Long>();
    text(directory, file).lines().forEach(line -> {
      int blank = line.indexOf(' ');
      if (blank > 0) {
        keyedValues.put(line.substring(0, blank), Long.parseLong(line.substring(blank + 1).strip()));
      }
    });
    return keyedValues;
  }

  /** Returns the PIDs in a cgroup and its descendants. */
  static List<Long> processes(Path directory) throws IOException {
    var pids = new ArrayList<Long>();
    try {
      text(directory, "cgroup.procs").lines().map(Long::valueOf).forEach(pids::add);
    } catch (IOException _) {
      // The group is being removed, or it is threaded, and then its parent lists its processes.
    }
    for (var child : groups(directory)) {
      pids.addAll(processes(child));
    }
    return pids;
  }

  static Set<String> children(Path directory) throws IOException {
    var names = new TreeSet<String>();
    groups(directory).forEach(group -> names.add(group.getFileName().toString()));
    return names;
  }

  static List<Path> groups(Path directory) throws IOException {
    var groups = new ArrayList<Path>();
    try (var entries = Files.newDirectoryStream(directory, Files::isDirectory)) {
      entries.forEach(groups::add);
    } catch (NoSuchFileException | DirectoryIteratorException removed) {
      // A group that is gone has no children.
    }
    return groups;
  }

  /** Removes a cgroup recursively; its files cannot be deleted singly. Children may have any bytes as names. */
  static void remove(Path directory) throws IOException {
    try {
      Files.deleteIfExists(directory);
    } catch (FileSystemException busy) { // few groups have children, and finding them takes a call for each file
      for (var child : groups(directory)) {
        remove(child);
      }
      Files.deleteIfExists(directory);
    }
  }
}
