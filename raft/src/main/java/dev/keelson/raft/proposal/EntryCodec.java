package dev.keelson.raft.proposal;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The format of a log entry: one version byte, then proposals, each with its member (8 bytes), its id on that member
 * (8), the length of the command (4) and the command.
 *
 * <p>A chunk has the same format without the version byte, so chunks of several members can be joined into one entry
 * without decoding them.
 */
public final class EntryCodec {
  private static final byte VERSION = 1;
  private static final int HEAD_BYTES = 8 + 8 + 4;

  private EntryCodec() {}

  /** Receives the proposals of an entry. */
  @FunctionalInterface
  public interface Reader {
    /** Receives one proposal, whose command is at the offsets {@code from} to {@code to} (exclusive). */
    void proposal(long origin, long id, int from, int to);
  }

  static int bytes(Proposal proposal) {
    return HEAD_BYTES + proposal.command().length;
  }

  static byte[] chunk(long origin, List<Proposal> proposals) {
    ByteBuffer chunk = ByteBuffer.allocate(proposals.stream().mapToInt(EntryCodec::bytes).sum());
    for (Proposal proposal : proposals) {
      chunk.putLong(origin).putLong(proposal.id()).putInt(proposal.command().length).put(proposal.command());
    }
    return chunk.array();
  }

  static byte[] entry(List<byte[]> chunks) {
    ByteBuffer entry = ByteBuffer.allocate(1 + chunks.stream().mapToInt(chunk -> chunk.length).sum());
    entry.put(VERSION);
    chunks.forEach(entry::put);
    return entry.array();
  }

  public static void read(byte[] entry, Reader reader) {
    if (entry.length == 0) {
      throw new IllegalArgumentException("an empty log entry");
    }
    if (entry[0] != VERSION) {
      throw new IllegalArgumentException(
          "log entry of version " + entry[0] + ", this program reads version " + VERSION);
    }
    ByteBuffer head = ByteBuffer.wrap(entry);
    for (int at = 1; at < entry.length;) {
      int from = at + HEAD_BYTES;
      int to = end(head, at);
      reader.proposal(head.getLong(at), head.getLong(at + 8), from, to);
      at = to;
    }
  }

  /** The number of proposals from {@code from} on. Throws IllegalArgumentException if the last is incomplete. */
  static int count(ByteBuffer bytes, int from) {
    int count = 0;
    for (int at = from; at < bytes.limit(); at = end(bytes, at)) {
      count++;
    }
    return count;
  }

  private static int end(ByteBuffer bytes, int at) {
    int rest = bytes.limit() - at - HEAD_BYTES;
    int length = rest < 0 ? -1 : bytes.getInt(at + 16);
    if (length < 0 || length > rest) {
      throw new IllegalArgumentException("a truncated proposal at byte " + at + " of " + bytes.limit());
    }
    return at + HEAD_BYTES + length;
  }
}
