package dev.keelson.store.v2;

import java.util.Optional;

/** A listing that is read while it is sent. One thread at a time; it keeps one state open until it is closed. */
public interface TreeCursor extends AutoCloseable {
  /** Returns empty after the end of the listed directory. */
  Optional<TreePart> next();

  @Override
  void close();
}
