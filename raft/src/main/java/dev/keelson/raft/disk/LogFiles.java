package dev.keelson.raft.disk;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.raft.proposal.EntryCodec;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the files of Ratis' log survive a power cut.
 *
 * <p>Ratis assumes that everything it finds at a start is safely on disk, and it never forces directory entries to
 * disk. So at the start everything is forced before Ratis reads it, and later each new directory entry is forced before
 * anything depends on it.
 *
 * <p>Only the thread that writes the log calls {@link #forceNewSegment}. The other methods keep no state.
 */
public final class LogFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

  private static final String REMEDY = "; or, if the other members are healthy, remove this one (keelson-etcdctl"
      + " member remove), empty its data directory and add it again (keelson-etcdctl member add); restore a"
      + " single-member cluster from a snapshot";

  /** The free disk space below which no entries are kept for other members. Writes are refused only far below it. */
  private static final long FREE_BYTES_MIN = 1L << 30;

  /** The number of nested directories that Ratis and this module create for a log. */
  private static final int LEVELS = 4;

  /** The file with the term and the vote. Ratis creates it with the log, and never removes it. */
  public static final String VOTE = "raft-meta";

  private final Path directory;
  private final Disk disk;
  private @Nullable Path openSegment; // the open segment

  /** The durable storage below the page cache. */
  @FunctionalInterface
  interface Disk {
    Disk REAL = FileSync::sync;

    /** Forces the content of a file, or the entries of a directory, to disk. */
    void force(Path path) throws IOException;
  }

  /** The directory of Ratis' segments need not exist. Without {@code fsync}, a power cut can lose data. */
  public LogFiles(Path directory, boolean fsync) {
    this(directory, fsync ? Disk.REAL : _ -> {});
  }

  LogFiles(Path directory, Disk disk) {
    this.directory = directory;
    this.disk = disk;
  }

  /**
   * The content of the log.
   *
   * @param next the index after the last entry; 0 if there is none
   * @param entryBytesMax the size of the longest entry
   * @param origins members with proposals in the log
   */
  public record Contents(long next, int entryBytesMax, Set<Long> origins) {
    public Contents {
      origins = Set.copyOf(origins);
    }
  }

  public Path directory() {
    return directory;
  }

  /** Whether a log exists, even an empty one. */
  public boolean exists() {
    return Files.exists(directory.resolve(VOTE));
  }

  /** Replaces a {@link #VOTE} file, in Ratis' format. {@code votedFor} is empty before the member has voted. */
  public static void writeVote(Path file, long term, String votedFor) throws IOException {
    replace(file, ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Replaces one of Ratis' small files. The temporary file is named as Ratis would name it. */
  static void replace(Path file, byte[] content) throws IOException {
    AtomicFile.commit(Files.write(file.resolveSibling(file.getFileName() + ".tmp"), content), file);
  }

  /**
   * Refuses to start from a state whose log is missing: writes acknowledged after the last flush would be lost, and so
   * would this member's vote. This happens when a disk was replaced or is not mounted, or when the log directory
   * differs from that of the last start.
   *
   * @param durable the last entry that the state has on disk
   */
  public void requireFor(LogPosition durable) throws IOException {
    if (durable.index() >= 0 && !exists()) {
      throw new IOException(("there is no log in %s, but the state ends with entry %d: mount its disk, or set the"
          + " --wal-dir that this member used before").formatted(directory, durable.index()) + REMEDY);
    }
  }

  /**
   * Repairs the log and forces it to disk. Must run before Ratis opens it.
   *
   * @param durable the last entry that the state has on disk
   * @throws IOException when an entry that the state needs cannot be read, with the remedy
   */
  public Contents recover(LogPosition durable) throws IOException {
    return recover(durable, _ -> { });
  }

  /** Repairs and forces the log, and passes each readable entry to {@code entries}. */
  public Contents recover(LogPosition durable, Consumer<LogEntryProto> entries) throws IOException {
    requireIntactVote();
    Set<Long> origins = new HashSet<>();
    AtomicInteger entryBytesMax = new AtomicInteger();
    List<SegmentFile> segments = SegmentFile.in(directory);
    if (!segments.isEmpty() && segments.getFirst().first() > durable.index() + 1) {
      throw new DamagedData("the log in %s begins with entry %d, but the state ends with entry %d: restore the state"
          .formatted(directory, segments.getFirst().first(), durable.index()) + REMEDY);
    }
    long next = segments.isEmpty() ? 0 : segments.getFirst().first();
    for (SegmentFile segment : segments) {
      if (segment.first() > next) {
        dropBeforeGap(segments, segment, next, durable);
      }
      SegmentScan.Result result = SegmentScan.read(segment, entry -> {
        entryBytesMax.accumulateAndGet(entry.getSerializedSize(), Math::max);
        addOrigins(entry, origins);
        entries.accept(entry);
      });
      next = result.next();
      switch (result.ending()) {
        case SegmentScan.Tail.Whole _ -> { }
        case SegmentScan.Tail.Torn(long offset) when segment.isOpen() && result.next() > durable.index() ->
            truncate(segment, offset, next);
        case SegmentScan.Tail.Torn(long offset) -> next = dropDamaged(segments, segment, offset, next, durable);
        case SegmentScan.Tail.Damaged(long offset) -> next = dropDamaged(segments, segment, offset, next, durable);
      }
    }
    if (!segments.isEmpty() && next <= durable.index()) {
      discard(segments, durable);
      next = 0;
    }
    forceAll();
    return new Contents(next, entryBytesMax.get(), origins);
  }

  /** Rejects a truncated vote file: a member that forgets its vote could vote twice in a term. */
  private void requireIntactVote() throws IOException {
    Path file = directory.resolve(VOTE);
    if (!exists()) {
      return;
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    if (!text.contains("term=") || !text.contains("votedFor=") || !text.endsWith("\n")) {
      throw new DamagedData("the file " + file + " is empty or cut short: restore it" + REMEDY);
    }
  }

  /**
   * Removes a log that a stop during a checkpoint's installation has left behind the state. Ratis would keep the last
   * segment open, and refuse every new entry because of the gap.
   */
  private static void discard(List<SegmentFile> segments, LogPosition durable) throws IOException {
    LOG.info("Removing the Raft log, which ends before the stored state (entry {})", durable.index());
    remove(segments);
  }

  /** Passes on the entries from {@code first} to {@code last}, after {@link #recover} has checked them. */
  public void read(long first, long last, Consumer<LogEntryProto> entries) throws IOException {
    for (SegmentFile segment : SegmentFile.in(directory)) {
      if (Math.max(first, segment.first()) <= Math.min(last, segment.last().orElse(last))) {
        SegmentScan.read(segment, entry -> {
          if (entry.getIndex() >= first && entry.getIndex() <= last) {
            entries.accept(entry);
          }
        });
      }
    }
  }

  /** Forces created and renamed file names to disk. */
  public void forceDirectories() throws IOException {
    Path ancestor = directory;
    for (int level = 0; level < LEVELS; level++) {
      disk.force(ancestor);
      ancestor = ancestor.resolve("..").normalize();
    }
  }

  /** Forces file names to disk if the open segment has changed since the last call. */
  public void forceNewSegment() throws IOException {
    Path known = openSegment;
    if (known != null && Files.exists(known)) {
      return;
    }
    if (known == null) {
      forceDirectories();
    } else {
      disk.force(directory);
    }
    openSegment = SegmentFile.in(directory).stream().filter(SegmentFile::isOpen).map(SegmentFile::path)
        .findFirst().orElse(null);
  }

  /** Whether the log exceeds {@code bytesMax}, or its disk is almost full. */
  public boolean exceeds(long bytesMax) throws IOException {
    long bytes = 0;
    for (SegmentFile segment : SegmentFile.in(directory)) {
      bytes += segment.path().toFile().length(); // 0 when it has just been purged
    }
    return bytes > bytesMax || Files.getFileStore(directory).getUsableSpace() < FREE_BYTES_MIN;
  }

  private static void addOrigins(LogEntryProto entry, Set<Long> to) {
    if (entry.hasStateMachineLogEntry()) {
      EntryCodec.read(entry.getStateMachineLogEntry().getLogData().toByteArray(), (origin, _, _, _) -> to.add(origin));
    }
  }

  private static void truncate(SegmentFile segment, long offset, long index) throws IOException {
    LOG.warn("{} ends with incomplete entry {}, left by a crash; truncating the file at byte {}",
        segment.path(), index, offset);
    try (FileChannel file = FileChannel.open(segment.path(), StandardOpenOption.WRITE)) {
      file.truncate(offset);
      file.force(true);
    }
  }

  /** Handles a gap in the log: a file was removed, perhaps to free space. */
  private static void dropBeforeGap(List<SegmentFile> segments, SegmentFile next, long missing, LogPosition durable)
      throws IOException {
    if (next.first() > durable.index() + 1) {
      throw new DamagedData("entries %d to %d of the log are missing before %s: restore the missing file"
          .formatted(missing, next.first() - 1, next.path()) + REMEDY);
    }
    LOG.warn("log entries {} to {} are missing; removing the older log files, which the store has already applied",
        missing, next.first() - 1);
    remove(segments.subList(0, segments.indexOf(next)));
  }

  /** Drops damaged entries if the state on disk contains them, or throws. Returns the next expected index. */
  private static long dropDamaged(
      List<SegmentFile> segments, SegmentFile damaged, long offset, long index, LogPosition durable)
      throws IOException {
    if (damaged.isOpen() || damaged.last().getAsLong() > durable.index()) {
      throw new DamagedData("%s is damaged at byte %d, where entry %d of the log begins: restore an undamaged copy"
          .formatted(damaged.path(), offset, index) + REMEDY);
    }
    LOG.warn("{} is damaged at byte {}; removing it and the older log files, which the store has already applied",
        damaged.path(), offset);
    remove(segments.subList(0, segments.indexOf(damaged) + 1));
    return damaged.last().getAsLong() + 1;
  }

  private static void remove(List<SegmentFile> segments) throws IOException {
    for (SegmentFile segment : segments) {
      Files.deleteIfExists(segment.path());
    }
  }

  private void forceAll() throws IOException {
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          disk.force(file);
        }
      }
      forceDirectories();
    }
  }
}
