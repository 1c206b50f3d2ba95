package dev.keelson.orchestrator.pki;

import java.io.IOException;
import java.util.Map;

/**
 * Replaces a key in three steps. Each takes the {@link SharedKeyFiles} and returns the files to change; an empty text
 * deletes a file. The files themselves record the stage of a rotation, so a backup or a joining server needs nothing
 * else.
 */
public interface KeyRotation {
  enum Stage {
    /** There is one key. */
    NONE,
    /** The old key signs, and the new one is trusted too. */
    TRUSTING,
    /** The new key signs, and the old one is still trusted. */
    SIGNING
  }

  Stage stage(Map<String, String> files) throws IOException;

  /** Generates the new key. */
  Map<String, String> trust(Map<String, String> files) throws IOException;

  Map<String, String> sign(Map<String, String> files) throws IOException;

  /** Deletes the old key. */
  Map<String, String> retire(Map<String, String> files) throws IOException;
}
