package dev.keelson.orchestrator.storage;

/** A value that is put in the same transaction as a change of another key, and so gets the same revision. */
public final class Attachment {
  private final String key;
  private final byte[] value;

  /** Takes ownership of {@code value}. */
  public Attachment(String key, byte[] value) {
    this.key = key;
    this.value = value;
  }

  public String key() {
    return key;
  }

  public byte[] value() {
    return value;
  }
}
