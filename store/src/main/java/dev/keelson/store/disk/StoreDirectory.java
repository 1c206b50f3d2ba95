package dev.keelson.store.disk;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The store's directory. It has one live state directory, named by the file {@code live}, and temporarily a second one
 * that is being created or removed. After the start, only the applying thread uses an instance.
 *
 * <p>Replacing the state is one rename of that small file. After a crash before it, the old state is live; after it,
 * the new one. The next start deletes the directory that is not live.
 */
public final class StoreDirectory {
  static final String POINTER = "live";
  private static final String STATE_PREFIX = "state-";

  private final Path directory;
  private Path live;

  private StoreDirectory(Path directory, Path live) {
    this.directory = directory;
    this.live = live;
  }

  public static StoreDirectory open(Path directory) throws IOException {
    PrivateFiles.create(directory);
    Path pointer = directory.resolve(POINTER);
    List<Path> states = states(directory);
    if (!Files.exists(pointer)) {
      if (!allEmpty(states)) {
        throw new DamagedData("the store in " + directory + " is missing the file '" + POINTER
            + "', which names one of " + states + " as the current state: write that name into the file, or remove the"
            + " directory to start empty");
      }
      PrivateFiles.create(directory.resolve(STATE_PREFIX + 1));
      writePointer(directory, STATE_PREFIX + 1);
    }
    if (STATE_PREFIX.startsWith(Files.readString(pointer).trim())) { // empty, zeroed or cut short
      if (states.size() != 1) {
        throw new DamagedData("the file " + pointer + " is damaged. It names one of " + states + " as the current"
            + " state: write that name into the file, or replace this member");
      }
      writePointer(directory, states.getFirst().getFileName().toString());
    }
    var opened = new StoreDirectory(directory, directory.resolve(Files.readString(pointer).strip()));
    if (!Files.isDirectory(opened.live)) {
      throw new DamagedData("the store in " + directory + " is missing its state directory " + opened.live
          + ": restore it, or remove the store's directory to start empty");
    }
    for (Path state : states) {
      if (!state.equals(opened.live)) {
        delete(state);
      }
    }
    return opened;
  }

  public Path live() {
    return live;
  }

  /** Moves {@code copy} next to the live state, and forces it to disk, as its author may not have done that. */
  public Path adopt(Path copy) throws IOException {
    Path target = nextStatePath();
    Files.move(copy, target);
    sync(target);
    return target;
  }

  /** Returns a free path for another state. */
  public Path nextStatePath() throws IOException {
    Path target = directory.resolve(STATE_PREFIX + (number(live) + 1));
    delete(target);
    return target;
  }

  /** The next start opens {@code state}; this process continues with its present one. */
  public void useAtNextStart(Path state) throws IOException {
    sync(state);
    writePointer(directory, state.getFileName().toString());
  }

  /** Makes {@code state} the live one, which the next start opens too. */
  public void makeLive(Path state) throws IOException {
    writePointer(directory, state.getFileName().toString());
    live = state;
  }

  private static long number(Path state) {
    return Long.parseLong(state.getFileName().toString().substring(STATE_PREFIX.length()));
  }

  public static void delete(Path tree) throws IOException {
    if (!Files.exists(tree)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(tree)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Whether all states are empty, as a crash during the very first start leaves them. */
  private static boolean allEmpty(List<Path> states) throws IOException {
    for (Path state : states) {
      try (Stream<Path> files = Files.list(state)) {
        if (files.findAny().isPresent()) {
          return false;
        }
      }
    }
    return true;
  }

  private static List<Path> states(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(entry -> entry.getFileName().toString().startsWith(STATE_PREFIX)).sorted().toList();
    }
  }

  /** Replaces the pointer file atomically and durably. */
  static void writePointer(Path directory, String name) throws IOException {
    AtomicFile.at(directory.resolve(POINTER)).write(name + "\n");
  }

  private static void sync(Path state) throws IOException {
    try (Stream<Path> files = Files.walk(state)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        FileSync.sync(file);
      }
    }
    FileSync.sync(state);
  }
}
