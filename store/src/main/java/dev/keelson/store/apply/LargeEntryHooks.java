package dev.keelson.store.apply;

/** Brackets a log entry that is written in several parts, so that after a crash it is either complete or undone. */
public interface LargeEntryHooks {
  /** Called before the first part is written. */
  void begin();

  /** Called after each part except the last. */
  void written();

  /** Called after the last part. */
  void end();
}
