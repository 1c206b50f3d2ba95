package dev.keelson.api.etcd.backup;

import dev.keelson.store.model.KeyValue;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Sorts any number of key versions by revision with an external merge sort. Read-ahead per run shrinks as the number of
 * runs grows, so memory use is bounded. Only the thread that writes the backup uses it.
 */
final class RevisionSorter implements AutoCloseable {
  /** The size of a run, which is sorted in memory. */
  private static final long RUN_BYTES_MAX = 16 << 20;

  /** The total read-ahead during the merge, as long as there are fewer than 16,000 runs. */
  private static final int READ_AHEAD_BYTES_MAX = 16 << 20;

  private static final int RUN_BUFFER_BYTES_MAX = 64 << 10;
  private static final int RUN_BUFFER_BYTES_MIN = 1 << 10;

  /** The estimated heap overhead of one key. */
  private static final int OBJECT_BYTES = 128;

  private final Path path;
  private final FileChannel file;
  private final long runBytesMax;
  private final List<Long> runEnds = new ArrayList<>();
  private final List<KeyValue> held = new ArrayList<>();
  private long heldBytes;

  /** Receives one key version as a protobuf message. */
  @FunctionalInterface
  interface RowConsumer {
    /** {@code sub} numbers the changes within a revision, from 0. */
    void accept(long revision, long sub, byte[] message) throws IOException;
  }

  /** Sorts in a new file of this directory. */
  RevisionSorter(Path directory) throws IOException {
    this(directory, RUN_BYTES_MAX);
  }

  RevisionSorter(Path directory, long runBytesMax) throws IOException {
    this.path = directory.resolve("runs");
    this.file =
        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    this.runBytesMax = runBytesMax;
  }

  void add(KeyValue kv) throws IOException {
    held.add(kv);
    heldBytes += kv.wireSize() + OBJECT_BYTES;
    if (heldBytes >= runBytesMax) {
      writeRun();
    }
  }

  /** Passes all versions to the consumer in order, and returns the last revision, or 0 if there is none. */
  long mergeInto(RowConsumer consumer) throws IOException {
    writeRun();
    var next = openRuns();
    long revision = 0;
    long sub = 0;
    while (!next.isEmpty()) {
      SortedRun first = next.remove();
      sub = first.revision() == revision ? sub + 1 : 0;
      revision = first.revision();
      consumer.accept(revision, sub, first.takeMessage());
      if (first.advance()) {
        next.add(first);
      }
    }
    return revision;
  }

  private PriorityQueue<SortedRun> openRuns() throws IOException {
    int aheadBytes = Math.clamp(
        READ_AHEAD_BYTES_MAX / Math.max(1, runEnds.size()), RUN_BUFFER_BYTES_MIN, RUN_BUFFER_BYTES_MAX);
    var runs = new PriorityQueue<SortedRun>(Comparator.comparingLong(SortedRun::revision));
    long start = 0;
    for (long end : runEnds) {
      runs.add(SortedRun.open(file, start, end, aheadBytes));
      start = end;
    }
    return runs;
  }

  private void writeRun() throws IOException {
    if (held.isEmpty()) {
      return;
    }
    held.sort(Comparator.comparingLong(KeyValue::modRevision));
    var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), RUN_BUFFER_BYTES_MAX));
    for (KeyValue kv : held) {
      byte[] message = new byte[kv.wireSize()];
      kv.writeTo(message, 0);
      out.writeLong(kv.modRevision());
      out.writeInt(message.length);
      out.write(message);
    }
    out.flush(); // the file stays open
    runEnds.add(file.position());
    held.clear();
    heldBytes = 0;
  }

  @Override
  public void close() throws IOException {
    file.close();
    Files.deleteIfExists(path);
  }
}
