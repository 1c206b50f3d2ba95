package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.base.Causes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The entries of the manifests directory at one time, by their relative paths. No file is opened.
 *
 * @param skipped the files and directories that a {@code .skip} file names; they need not exist
 * @param unusable files and directories whose content is unknown, with the cause
 */
record DirectoryScan(Map<String, FileStamp> files, Set<String> skipped, Map<String, String> unusable) {
  /** The path of the directory itself. */
  static final String ROOT = ".";
  static final DirectoryScan EMPTY = new DirectoryScan(Map.of(), Set.of(), Map.of());

  private static final String SKIP = ".skip";

  static DirectoryScan of(Path directory) {
    var walk = new Walk();
    walk.visit(directory, ROOT, List.of());
    if (walk.entries > Limits.ENTRIES_MAX || walk.files.size() > Limits.FILES_MAX) {
      return new DirectoryScan(Map.of(), Set.of(), Map.of(ROOT, directory + " has more than " + Limits.FILES_MAX
          + " manifests or " + Limits.ENTRIES_MAX + " entries; remove some, or join files"));
    }
    return new DirectoryScan(walk.files, walk.skipped, walk.unusable);
  }

  boolean isSkipped(String path) {
    return skipped.stream().anyMatch(top -> contains(top, path));
  }

  boolean isUnknown(String path) {
    return unusable.keySet().stream().anyMatch(top -> contains(top, path));
  }

  private static boolean contains(String top, String path) {
    return top.equals(ROOT) || path.equals(top) || path.startsWith(top + "/");
  }

  private static final class Walk {
    private final Map<String, FileStamp> files = new HashMap<>();
    private final Set<String> skipped = new HashSet<>();
    private final Map<String, String> unusable = new HashMap<>();
    private int entries;

    /** A link without a target is unusable whatever its name: it may have led to a directory. */
    private void visit(Path entry, String path, List<Path> parents) {
      try {
        var stamp = FileStamp.of(entry);
        if (!stamp.isDirectory() && !isManifest(path) && !path.equals(ROOT)) {
          return;
        }
        if (stamp.isDirectory() && stamp.isWorldWritable()) {
          unusable.put(path, stamp.worldWritableError());
        } else if (stamp.isDirectory()) {
          enter(entry, path, parents);
        } else if (stamp.isRegular() && !path.equals(ROOT)) {
          files.put(path, stamp);
        } else {
          unusable.put(path, entry + " is not a " + (path.equals(ROOT) ? "directory" : "regular file"));
        }
      } catch (NoSuchFileException missing) {
        unusable.put(path, entry + (Files.isSymbolicLink(entry) ? " is a link without a target" : " does not exist"));
      } catch (AccessDeniedException denied) {
        unusable.put(path, "the server's user may not read " + entry + "; correct its permissions");
      } catch (IOException | UncheckedIOException failed) {
        unusable.put(path, Causes.of(failed));
      }
    }

    private void enter(Path directory, String path, List<Path> parents) throws IOException {
      var real = directory.toRealPath();
      if (parents.contains(real) || parents.size() > Limits.DEPTH_MAX) {
        unusable.put(path, directory + " is a link to a directory that contains it, or is more than "
            + Limits.DEPTH_MAX + " levels deep");
        return;
      }
      List<Path> children;
      try (var listing = Files.list(directory)) {
        children = listing.limit(Limits.ENTRIES_MAX + 1).sorted().toList();
      }
      entries += children.size();
      var chain = Stream.concat(parents.stream(), Stream.of(real)).toList();
      for (var child : entries > Limits.ENTRIES_MAX ? List.<Path>of() : children) {
        var name = child.getFileName().toString();
        var below = path.equals(ROOT) ? name : path + "/" + name;
        if (name.endsWith(SKIP) && !name.startsWith(".")) {
          skipped.add(below.substring(0, below.length() - SKIP.length()));
        } else if (!name.startsWith(".") && !name.equals("lost+found")) {
          visit(child, below, chain);
        }
      }
    }

    private static boolean isManifest(String path) {
      var lower = path.toLowerCase(Locale.ROOT);
      return lower.endsWith(".yaml") || lower.endsWith(".yml") || lower.endsWith(".json");
    }
  }
}
