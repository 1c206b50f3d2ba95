package dev.keelson.raft.checkpoint;

import dev.keelson.base.worker.Threads;
import dev.keelson.raft.wire.PartSink;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a checkpoint on the leader and sends it file by file, no faster than the receiver reads. Only one transfer
 * runs at a time, because it takes disk and network bandwidth from everything else. Each transfer has its own thread;
 * the public methods are thread-safe.
 */
public final class CheckpointSender {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointSender.class);
  private static final int FRAME_BYTES_MAX = 256 << 10;

  private final Applier applier;
  private final Path directory;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicLong sent = new AtomicLong();

  public CheckpointSender(Applier applier, Staging staging) {
    this.applier = applier;
    this.directory = staging.outgoing();
  }

  /** Starts a transfer and returns at once. {@code inventory} lists the files that the receiver has already. */
  public void send(byte[] inventory, PartSink to) {
    if (!busy.compareAndSet(false, true)) {
      to.fail("another checkpoint is being sent");
      return;
    }
    Threads.start("raft-checkpoint", () -> run(inventory, to));
  }

  public long sent() {
    return sent.get();
  }

  private void run(byte[] inventory, PartSink to) {
    try {
      FileTrees.remove(directory);
      Files.createDirectories(directory.resolveSibling("."));
      sendAll(applier.checkpoint(directory), Inventory.of(inventory), to);
      to.end();
      sent.incrementAndGet();
    } catch (IOException | InterruptedException | RuntimeException failure) {
      LOG.warn("failed to send a checkpoint: {}", failure.toString());
      to.fail(failure.toString());
    } finally {
      clear();
      busy.set(false);
    }
  }

  private void sendAll(LogPosition position, Inventory known, PartSink to)
      throws IOException, InterruptedException {
    to.put(new Frame.Begin(position).toBytes());
    List<Path> files = FileTrees.files(directory);
    for (Path file : files) {
      String path = FileTrees.name(directory, file);
      if (known.has(path, file)) {
        to.put(new Frame.Known(path).toBytes());
      } else {
        to.put(new Frame.File(path).toBytes());
        to.put(new Frame.FileEnd(sendContent(file, to)).toBytes());
      }
    }
    to.put(new Frame.End(files.size()).toBytes());
  }

  private static int sendContent(Path file, PartSink to) throws IOException, InterruptedException {
    CRC32C crc = new CRC32C();
    try (InputStream in = Files.newInputStream(file)) {
      for (byte[] part = in.readNBytes(FRAME_BYTES_MAX); part.length > 0; part = in.readNBytes(FRAME_BYTES_MAX)) {
        crc.update(part);
        to.put(new Frame.Content(Bytes.wrap(part)).toBytes());
      }
    }
    return (int) crc.getValue();
  }

  private void clear() {
    try {
      FileTrees.remove(directory);
    } catch (IOException left) {
      LOG.warn("failed to remove {}: {}", directory, left.toString());
    }
  }
}
