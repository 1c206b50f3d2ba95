package dev.keelson.orchestrator.operations.manifests;

/**
 * The state of a file on this server.
 *
 * @param path relative to the directory
 */
record FileState(String path, Phase phase, String message) {
  enum Phase {
    /** It has changed, or needs another attempt that is expected to succeed. */
    PENDING,
    APPLIED,
    /** It is applied, except for objects that a newer file defines differently. */
    CONFLICT,
    FAILED,
    SKIPPED,
    /** Only a former server had it. */
    ORPHANED
  }

  FileState {
    message = message.replaceAll("\\p{Cntrl}+", " ");
    message = message.length() > Limits.MESSAGE_CHARS_MAX ? message.substring(0, Limits.MESSAGE_CHARS_MAX) + "..."
        : message;
  }
}
