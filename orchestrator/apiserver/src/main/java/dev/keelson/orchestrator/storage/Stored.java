package dev.keelson.orchestrator.storage;

/** One stored version of an object. Callers must not change its array. */
public final class Stored {
  private final String key;
  private final byte[] value;
  private final long revision;
  private final boolean stale;

  /** Takes ownership of {@code value}. */
  public Stored(String key, byte[] value, long revision) {
    this(key, value, revision, false);
  }

  private Stored(String key, byte[] value, long revision, boolean stale) {
    this.key = key;
    this.value = value;
    this.revision = revision;
    this.stale = stale;
  }

  /** Returns this version with a transformed value, and takes ownership of the array. */
  public Stored with(byte[] transformed, boolean isStale) {
    return new Stored(key, transformed, revision, isStale);
  }

  public String key() {
    return key;
  }

  public byte[] value() {
    return value;
  }

  /** Returns the modification revision. */
  public long revision() {
    return revision;
  }

  /** Whether writing the value again would store it differently, such as with a newer key. */
  public boolean isStale() {
    return stale;
  }

  @Override
  public String toString() {
    return key + "@" + revision + " (" + value.length + " bytes)";
  }
}
