package dev.keelson.api.etcd.offline;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the entries of one file of etcd's write-ahead log. A frame is a length of eight bytes, a {@code walpb.Record}
 * and padding. The file ends with zeros, or after a kill with part of a frame. Only the thread that opened it uses it.
 */
final class WalReader implements AutoCloseable {
  /** The low bits of the length field's highest byte give the size of the padding. */
  private static final int PADDING_SHIFT = 56;
  private static final int PADDING_MASK = 7;

  private static final int RECORD_TYPE = 1;
  private static final int RECORD_DATA = 3;
  private static final long METADATA = 1;
  private static final long ENTRY = 2;
  private static final int METADATA_MEMBER = 1;
  private static final int ENTRY_INDEX = 3;
  private static final int ENTRY_DATA = 4;

  private final InputStream in;
  private final long sizeBytes;
  private long memberId;

  /** @param request empty in the first entry of a leader */
  record Entry(long index, UnknownFieldSet request) {}

  WalReader(Path file) throws IOException {
    this.sizeBytes = Files.size(file);
    this.in = new BufferedInputStream(Files.newInputStream(file));
  }

  /** Returns the ID of the log's member, which is known once the first entry has been read. */
  long memberId() {
    return memberId;
  }

  /** Returns the next entry, or empty at the end. */
  Optional<Entry> next() throws IOException {
    try {
      for (var record = record(); record.isPresent(); record = record()) {
        long type = number(record.get(), RECORD_TYPE);
        if (type == METADATA) {
          memberId = number(message(record.get(), RECORD_DATA), METADATA_MEMBER);
        } else if (type == ENTRY) {
          var entry = message(record.get(), RECORD_DATA);
          return Optional.of(new Entry(number(entry, ENTRY_INDEX), message(entry, ENTRY_DATA)));
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException torn) {
      return Optional.empty(); // a torn record was never synced, so never acknowledged
    }
  }

  private Optional<UnknownFieldSet> record() throws IOException {
    byte[] head = in.readNBytes(Long.BYTES);
    long field = head.length < Long.BYTES ? 0 : ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong();
    long length = field & ((1L << PADDING_SHIFT) - 1);
    if (length == 0 || length > Math.min(sizeBytes, Integer.MAX_VALUE)) {
      return Optional.empty();
    }
    byte[] record = in.readNBytes((int) length);
    var _ = in.readNBytes((int) (field >>> PADDING_SHIFT) & PADDING_MASK);
    return record.length < length ? Optional.empty() : Optional.of(UnknownFieldSet.parseFrom(record));
  }

  private static long number(UnknownFieldSet message, int field) {
    return message.getField(field).getVarintList().stream().findFirst().orElse(0L);
  }

  private static UnknownFieldSet message(UnknownFieldSet outer, int field) throws InvalidProtocolBufferException {
    return UnknownFieldSet.parseFrom(
        outer.getField(field).getLengthDelimitedList().stream().findFirst().orElse(ByteString.EMPTY));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
