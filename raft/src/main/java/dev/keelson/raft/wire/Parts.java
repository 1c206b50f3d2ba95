package dev.keelson.raft.wire;

import java.util.Iterator;

/** A response in many parts. One thread iterates over them, blocks until the next one arrives, and closes it. */
public interface Parts extends Iterator<byte[]>, AutoCloseable {
  /** Closes the connection, even if parts are unread. Idempotent. */
  @Override
  void close();
}
