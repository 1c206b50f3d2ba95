package dev.keelson.agent.volume.files;

import java.util.OptionalInt;

/** A file to be written. */
public final class Content {
  private final byte[] bytes;
  private final int mode;
  private final OptionalInt owner;

  /** Describes a file that the agent's user owns. The caller must not change {@code bytes} afterwards. */
  public Content(byte[] bytes, int mode) {
    this(bytes, mode, OptionalInt.empty());
  }

  /** Describes a file with the uid {@code owner}, if that is present. */
  public Content(byte[] bytes, int mode, OptionalInt owner) {
    this.bytes = bytes;
    this.mode = mode;
    this.owner = owner;
  }

  public int length() {
    return bytes.length;
  }

  byte[] bytes() {
    return bytes;
  }

  int mode() {
    return mode;
  }

  OptionalInt owner() {
    return owner;
  }
}
