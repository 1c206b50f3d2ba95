package dev.keelson.raft.checkpoint;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Receives a checkpoint into a directory, and verifies it. Only the worker "raft-keeper" uses it. */
final class CheckpointReceiver {
  /** The suffix of a file that is still being received. */
  static final String UNFINISHED = ".unfinished";

  private final Path directory;
  private final FreeSpace freeSpace;
  private final Set<Path> files = new HashSet<>();
  private @Nullable Incoming open;

  private CheckpointReceiver(Path directory, FreeSpace freeSpace) {
    this.directory = directory;
    this.freeSpace = freeSpace;
  }

  /**
   * Reads a whole checkpoint; when it returns, the files are complete and on disk.
   *
   * @param directory may hold files from an earlier attempt; files that are not in the checkpoint are removed
   */
  static LogPosition receive(Iterator<byte[]> frames, Path directory, FreeSpace freeSpace) throws IOException {
    Files.createDirectories(directory);
    CheckpointReceiver receiver = new CheckpointReceiver(directory, freeSpace);
    try {
      return receiver.receiveAll(frames);
    } finally {
      receiver.closeFile();
    }
  }

  private LogPosition receiveAll(Iterator<byte[]> frames) throws IOException {
    if (!(next(frames) instanceof Frame.Begin(LogPosition position))) {
      throw new IOException("the checkpoint does not start with a begin frame");
    }
    while (true) {
      switch (next(frames)) {
        case Frame.File(String path) -> openFile(path);
        case Frame.Known(String path) -> {
          Path known = target(path);
          require(Files.isRegularFile(known), "the checkpoint refers to a file that was not received earlier: " + path);
          files.add(known);
        }
        case Frame.Content(Bytes bytes) -> file().write(bytes);
        case Frame.FileEnd(int crc32c) -> endFile(crc32c);
        case Frame.End(int count) -> {
          require(count == files.size(), count + " files were sent, " + files.size() + " were received");
          removeOthers();
          FileTrees.syncDirectories(directory);
          return position;
        }
        case Frame.Begin _ -> throw new IOException("the checkpoint has a second begin frame");
      }
    }
  }

  private static Frame next(Iterator<byte[]> frames) throws IOException {
    require(frames.hasNext(), "the checkpoint is truncated");
    return Frame.of(frames.next());
  }

  private void openFile(String path) throws IOException {
    require(open == null, "a checkpoint file starts before the previous one is complete: " + path);
    freeSpace.require();
    Path target = target(path);
    Files.createDirectories(target.resolveSibling("."));
    open = new Incoming(target, FileChannel.open(unfinished(target), StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE), new CRC32C());
  }

  private Path target(String path) throws IOException {
    Path target = directory.resolve(path).normalize();
    require(target.startsWith(directory) && !target.equals(directory),
        "a file path is outside the checkpoint directory: " + path);
    return target;
  }

  private static Path unfinished(Path target) {
    return target.resolveSibling(target.getFileName() + UNFINISHED);
  }

  private void removeOthers() throws IOException {
    for (Path file : FileTrees.files(directory)) {
      if (!files.contains(file)) {
        Files.delete(file);
      }
    }
  }

  private void endFile(int crc32c) throws IOException {
    Incoming file = file();
    require((int) file.crc.getValue() == crc32c, "checksum mismatch in " + file.target);
    closeFile();
    AtomicFile.commit(unfinished(file.target), file.target);
    files.add(file.target);
  }

  private Incoming file() throws IOException {
    Incoming file = open;
    if (file == null) {
      throw new IOException("the checkpoint has content outside any file");
    }
    return file;
  }

  private void closeFile() throws IOException {
    Incoming file = open;
    if (file != null) {
      open = null;
      file.channel.close();
    }
  }

  private static void require(boolean condition, String message) throws IOException {
    if (!condition) {
      throw new IOException(message);
    }
  }

  private record Incoming(Path target, FileChannel channel, CRC32C crc) {
    private void write(Bytes bytes) throws IOException {
      crc.update(bytes.array());
      for (ByteBuffer rest = ByteBuffer.wrap(bytes.array()); rest.hasRemaining();) {
        channel.write(rest);
      }
    }
  }
}
