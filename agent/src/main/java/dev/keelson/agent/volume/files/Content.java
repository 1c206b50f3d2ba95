package dev.keelson.agent.volume.files;

import java.util.OptionalInt;

/** A file to be written. */
public final class Content {
  private final byte[] bytes;
  private final int mode;
  private final OptionalInt owner;

  /**
   * A file of the agent's own user.
   *
   * @param bytes from now on never changed
   * @param mode its permissions
   */
  public Content(byte[] bytes, int mode) {
    this(bytes, mode, OptionalInt.empty());
  }

  /** As above, of the user with that number, if there is one. */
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
