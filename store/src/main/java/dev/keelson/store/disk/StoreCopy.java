package dev.keelson.store.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Copies the flushed state of a store that another process may be writing to. One thread uses an instance.
 *
 * <p>RocksDB's manifest lists the files of the state. They never change, and are deleted only after the manifest has
 * dropped them. So if the manifest is the same before and after all files are opened, the open files are that state.
 */
public final class StoreCopy implements AutoCloseable {
  /** Opening takes milliseconds, and even under load the manifest changes only a few times per second. */
  private static final int TRIES_MAX = 100;

  private final Manifest manifest;
  private final OpenFiles files;

  private record Manifest(String state, String name, long bytes) {
    static Manifest of(Path store) throws IOException {
      String state = Files.readString(store.resolve(StoreDirectory.POINTER)).strip();
      String name = Files.readString(store.resolve(state).resolve("CURRENT")).strip();
      return new Manifest(state, name, Files.size(store.resolve(state).resolve(name)));
    }
  }

  private StoreCopy(Manifest manifest, OpenFiles files) {
    this.manifest = manifest;
    this.files = files;
  }

  /** Chooses the state that {@link #writeTo} copies. */
  public static StoreCopy open(Path store) throws IOException {
    for (int tries = 0; tries < TRIES_MAX; tries++) {
      Manifest before = Manifest.of(store);
      OpenFiles files = OpenFiles.in(store.resolve(before.state()));
      if (isUnchanged(store, before)) {
        return new StoreCopy(before, files);
      }
      files.close();
    }
    throw new IOException("the files in " + store + " change too fast to be copied: stop the member, or use"
        + " keelson-etcdctl snapshot save");
  }

  private static boolean isUnchanged(Path store, Manifest before) throws IOException {
    try {
      return Manifest.of(store).equals(before);
    } catch (NoSuchFileException replaced) {
      return false;
    }
  }

  public void writeTo(Path store) throws IOException {
    Path state = store.resolve(manifest.state());
    files.copyTo(state);
    try (FileChannel copy = FileChannel.open(state.resolve(manifest.name()), StandardOpenOption.WRITE)) {
      copy.truncate(manifest.bytes()).force(true); // later records name files that were not opened
    }
    StoreDirectory.writePointer(store, manifest.state());
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
