package dev.keelson.raft.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.store.command.LogPosition;
import dev.keelson.store.model.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The wire format of a checkpoint: a header, its files one after the other, an end. */
sealed interface Frame {
  /** The first frame, with the last entry that the state contains. */
  record Begin(LogPosition position) implements Frame {}

  /** A file begins; its path is relative, with slashes. */
  record File(String path) implements Frame {}

  /** A file that the receiver has from an earlier attempt. */
  record Known(String path) implements Frame {}

  /** The next bytes of the file. */
  record Content(Bytes bytes) implements Frame {}

  /** The file is complete. */
  record FileEnd(int crc32c) implements Frame {}

  /** The last frame, with the number of files. */
  record End(int files) implements Frame {}

  /** Encodes the type in one byte, followed by the content. */
  default byte[] toBytes() {
    return switch (this) {
      case Begin(LogPosition position) ->
          ByteBuffer.allocate(17).put((byte) 1).putLong(position.term()).putLong(position.index()).array();
      case File(String path) -> tagged((byte) 2, path.getBytes(UTF_8));
      case Content(Bytes bytes) -> tagged((byte) 3, bytes.array());
      case FileEnd(int crc32c) -> ByteBuffer.allocate(5).put((byte) 4).putInt(crc32c).array();
      case Known(String path) -> tagged((byte) 6, path.getBytes(UTF_8));
      case End(int files) -> ByteBuffer.allocate(5).put((byte) 5).putInt(files).array();
    };
  }

  static Frame of(byte[] bytes) {
    try {
      return read(bytes);
    } catch (BufferUnderflowException truncated) {
      throw new IllegalArgumentException("a truncated checkpoint frame of " + bytes.length + " bytes", truncated);
    }
  }

  private static Frame read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return switch (in.get()) {
      case 1 -> new Begin(new LogPosition(in.getLong(), in.getLong()));
      case 2 -> new File(new String(bytes, 1, bytes.length - 1, UTF_8));
      case 3 -> new Content(Bytes.wrap(Arrays.copyOfRange(bytes, 1, bytes.length)));
      case 4 -> new FileEnd(in.getInt());
      case 5 -> new End(in.getInt());
      case 6 -> new Known(new String(bytes, 1, bytes.length - 1, UTF_8));
      default -> throw new IllegalArgumentException("unknown checkpoint frame type " + bytes[0]);
    };
  }

  private static byte[] tagged(byte tag, byte[] content) {
    return ByteBuffer.allocate(1 + content.length).put(tag).put(content).array();
  }
}
