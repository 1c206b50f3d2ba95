package dev.keelson.raft.proposal;

import dev.keelson.store.model.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Proposals that one member sends to the leader together.
 *
 * @param term the only term in which they may be appended
 * @param number identifies this chunk among all of the same origin
 * @param proposals the proposals in the format of {@link EntryCodec}
 */
public record Chunk(long term, long origin, long number, int count, Bytes proposals) {
  private static final int HEAD_BYTES = 8 + 8 + 8 + 4;

  public byte[] toBytes() {
    return ByteBuffer.allocate(HEAD_BYTES + proposals.size())
        .putLong(term).putLong(origin).putLong(number).putInt(count).put(proposals.array()).array();
  }

  /** Throws IllegalArgumentException for an incomplete chunk: in the log, it would stop every member. */
  public static Chunk of(byte[] bytes) {
    ByteBuffer head = ByteBuffer.wrap(bytes);
    if (bytes.length < HEAD_BYTES || head.getInt(HEAD_BYTES - Integer.BYTES) != EntryCodec.count(head, HEAD_BYTES)) {
      throw new IllegalArgumentException("a chunk of " + bytes.length
          + " bytes does not have the number of proposals that its header declares");
    }
    return new Chunk(head.getLong(), head.getLong(), head.getLong(), head.getInt(),
        Bytes.wrap(Arrays.copyOfRange(bytes, HEAD_BYTES, bytes.length)));
  }

  public enum Result {
    /** It is in the leader's log, in the chunk's term. It may still be replaced by a later leader. */
    APPENDED(1),
    /** It is not in the log and will not be: this member did not lead in that term, or its queue is full. */
    REFUSED(2);

    private final byte code;

    Result(int code) {
      this.code = (byte) code;
    }

    public byte[] toBytes() {
      return new byte[] {code};
    }

    public static Result of(byte[] bytes) {
      return bytes.length == 1 && bytes[0] == APPENDED.code ? APPENDED : REFUSED;
    }
  }
}
