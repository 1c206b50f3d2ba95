package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.linux.Removal;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Removes the logs that nobody can request any more. {@code kubectl logs} shows the newest run of a container, and with
 * {@code --previous} the one before. A log is named after the number of the run, followed by a time when it was
 * rotated.
 */
final class OldLogs {
  private static final int ATTEMPTS_KEPT = 2;

  private OldLogs() {}

  /**
   * Removes the logs of old runs and of deleted pods.
   *
   * @param logs contains a directory for each pod, whose name ends with its uid
   * @param podUids supplies the pods of this node. It is called after the listing, so that a new pod keeps its logs
   */
  static void remove(Path logs, Supplier<Set<String>> podUids) throws IOException {
    var pods = entries(logs.resolve(".")); // the directory itself may be a symlink
    var uids = podUids.get();
    Cleanup.each(pods, "remove old logs", pod -> {
      var name = pod.getFileName().toString();
      if (!uids.contains(name.substring(name.lastIndexOf('_') + 1))) {
        Removal.deleteTree(pod);
        return;
      }
      for (var container : entries(pod)) {
        for (var file : removable(entries(container))) {
          Files.deleteIfExists(file);
        }
      }
    });
  }

  private static List<Path> entries(Path directory) throws IOException {
    var found = new ArrayList<Path>();
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      try (var entries = Files.newDirectoryStream(directory)) {
        entries.forEach(found::add);
      } catch (NoSuchFileException | DirectoryIteratorException removed) {
        // The pod has just been deleted, together with its logs.
      }
    }
    return found;
  }

  /** Selects the files of old runs among those of one container. */
  static List<Path> removable(Collection<Path> files) {
    var byAttempt = new TreeMap<Integer, List<Path>>(Comparator.reverseOrder());
    for (var file : files) {
      var name = file.getFileName().toString();
      int end = name.indexOf(".log");
      if (end > 0 && name.chars().limit(end).allMatch(Character::isDigit)) {
        byAttempt.computeIfAbsent(Integer.valueOf(name.substring(0, end)), _ -> new ArrayList<>()).add(file);
      }
    }
    return byAttempt.values().stream().skip(ATTEMPTS_KEPT).flatMap(List::stream).sorted().toList();
  }
}
