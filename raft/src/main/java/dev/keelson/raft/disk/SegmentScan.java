package dev.keelson.raft.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads one file of the log up to the first bytes that are not a valid entry. An instance lives for one call.
 *
 * <p>The file has a header of eight bytes, then entries: the length as a varint, the content, and a CRC-32C of both.
 * Space that was allocated but not written yet contains zeros.
 *
 * <p>A disk writes whole sectors, in any order. So an entry that a power cut has interrupted contains a sector of
 * zeros, which is how etcd recognises it too. Any other damage was not caused by a power cut. The entry's length may
 * itself be damaged, so the zeros count only if they come before the next valid entry.
 */
final class SegmentScan {
  private static final byte[] HEAD = "RaftLog1".getBytes(US_ASCII);
  private static final byte[] ZEROS = new byte[4_096];
  private static final int SECTOR_BYTES = 512;
  private static final int CHECKSUM_BYTES = Integer.BYTES;

  /** The protobuf tags of the two varints that begin every entry except the very first. */
  private static final int TERM_TAG = LogEntryProto.TERM_FIELD_NUMBER << 3;
  private static final int INDEX_TAG = LogEntryProto.INDEX_FIELD_NUMBER << 3;

  sealed interface Tail {
    /** Only zeros, if anything, follow the last entry. */
    record Whole() implements Tail {}

    /** The last entry was never completely written. The file is valid up to {@code offset}. */
    record Torn(long offset) implements Tail {}

    /** The bytes at {@code offset} are corrupt. */
    record Damaged(long offset) implements Tail {}
  }

  /** {@code next} is the index after the last valid entry. */
  record Result(long next, Tail ending) {}

  private final SegmentFile segment;
  private final ByteBuffer bytes;
  private long next;

  private SegmentScan(SegmentFile segment, ByteBuffer bytes) {
    this.segment = segment;
    this.bytes = bytes;
    this.next = segment.first();
  }

  static Result read(SegmentFile segment, Consumer<LogEntryProto> entries) throws IOException {
    try (FileChannel file = FileChannel.open(segment.path(), StandardOpenOption.READ);
        Arena memory = Arena.ofConfined()) {
      ByteBuffer bytes = file.map(MapMode.READ_ONLY, 0, file.size(), memory).asByteBuffer();
      SegmentScan scan = new SegmentScan(segment, bytes);
      Tail ending = scan.run(entries);
      return new Result(scan.next, ending);
    }
  }

  private Tail run(Consumer<LogEntryProto> entries) {
    if (bytes.limit() < HEAD.length) {
      return new Tail.Torn(0);
    }
    if (!bytes.slice(0, HEAD.length).equals(ByteBuffer.wrap(HEAD))) {
      return classifyDamage(0, HEAD.length);
    }
    int at = HEAD.length;
    while (at < bytes.limit() && (segment.isOpen() || next <= segment.last().getAsLong())) {
      if (bytes.get(at) == 0) {
        return segment.isOpen() && isZero(at, bytes.limit()) ? new Tail.Whole() : classifyDamage(at, sectorEnd(at));
      }
      Frame frame = frame(at);
      if (frame.end() > bytes.limit()) {
        return tornUnlessFollowed(at);
      }
      if (!isIntact(at, frame) || !emit(frame, entries)) {
        return classifyDamage(at, frame.end());
      }
      at = (int) frame.end();
    }
    return new Tail.Whole();
  }

  /** @param from where the entry begins, after its length */
  private record Frame(int from, int length) {
    private long end() {
      return (long) from + length + CHECKSUM_BYTES;
    }
  }

  private Frame frame(int at) {
    long length = 0;
    int from = at;
    for (int shift = 0; shift < Integer.SIZE && from < bytes.limit(); shift += 7) {
      byte part = bytes.get(from++);
      length |= (long) (part & 0x7f) << shift;
      if (part >= 0) {
        break;
      }
    }
    return new Frame(from, (int) Math.min(length, Integer.MAX_VALUE));
  }

  private boolean isIntact(int at, Frame frame) {
    CRC32C sum = new CRC32C();
    sum.update(bytes.slice(at, frame.from + frame.length - at));
    return (int) sum.getValue() == bytes.getInt(frame.from + frame.length);
  }

  /** Passes the entry on. Returns false if it cannot be parsed or has an unexpected index. */
  private boolean emit(Frame frame, Consumer<LogEntryProto> entries) {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes.slice(frame.from, frame.length));
      if (entry.getIndex() != next) {
        return false;
      }
      entries.accept(entry);
      next++;
      return true;
    } catch (InvalidProtocolBufferException other) {
      return false;
    }
  }

  /** Distinguishes what a power cut leaves between {@code at} and {@code end} from other damage. */
  private Tail classifyDamage(int at, long end) {
    for (int from = at; from < end; from = sectorEnd(from)) {
      if (isZero(from, (int) Math.min(end, sectorEnd(from)))) {
        return tornUnlessFollowed(at);
      }
    }
    return new Tail.Damaged(at);
  }

  /** If another entry begins before the first sector of zeros, all of this one was written. */
  private Tail tornUnlessFollowed(int at) {
    for (int from = at; from < bytes.limit() && !isZero(from, sectorEnd(from)); from = sectorEnd(from)) {
      for (int later = Math.max(from, at + 1); later < sectorEnd(from); later++) {
        if (isEntry(later)) {
          return new Tail.Damaged(at);
        }
      }
    }
    return new Tail.Torn(at);
  }

  /** The tags save computing a checksum at nearly every byte. */
  private boolean isEntry(int at) {
    Frame frame = frame(at);
    if (frame.length == 0 || frame.end() > bytes.limit() || bytes.get(frame.from) != TERM_TAG) {
      return false;
    }
    int afterTerm = frame(frame.from + 1).from;
    return afterTerm < bytes.limit() && bytes.get(afterTerm) == INDEX_TAG && isIntact(at, frame);
  }

  private int sectorEnd(int at) {
    return Math.min(bytes.limit(), (at / SECTOR_BYTES + 1) * SECTOR_BYTES);
  }

  /** Compares in blocks, because the open segment ends with megabytes of zeros, and the JIT is still cold. */
  private boolean isZero(int from, int to) {
    for (int at = from; at < to; at += ZEROS.length) {
      int length = Math.min(ZEROS.length, to - at);
      if (!bytes.slice(at, length).equals(ByteBuffer.wrap(ZEROS, 0, length))) {
        return false;
      }
    }
    return true;
  }
}
