package dev.keelson.store.model;

/**
 * The formats of a cluster's data, as docs/operate/upgrades.md lists them. The number is replicated state and only
 * rises. A program refuses data of a format above its {@link #NEWEST}. docs/internals/contributing.md says how
 * to add one.
 */
public final class DataFormat {
  /** The format of every new store, and of every member that does not report one. */
  public static final int FIRST = 1;

  /** Adds the recorded format itself, more than one learner, encrypted values and rotated keys. */
  public static final int THIRD = 3;

  /** This program reads all formats up to this one. */
  public static final int NEWEST = THIRD;

  private DataFormat() {}

  public static boolean isReadable(long format) {
    return format >= FIRST && format <= NEWEST;
  }
}
