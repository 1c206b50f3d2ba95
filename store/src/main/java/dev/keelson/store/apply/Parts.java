package dev.keelson.store.apply;

/** Brackets a log entry that is written in several parts, so that after a crash it is either complete or undone. */
public interface Parts {
  /** Before the first part is written. */
  void begin();

  /** After each part but the last. */
  void written();

  /** After the last. */
  void end();
}
