package dev.keelson.store.model;

/**
 * The formats of a cluster's data, as docs/operate/upgrades.md lists them. The number is replicated state and only
 * rises. A program refuses data of a format above its {@link #NEWEST}.
 *
 * <p>A change needs a new format if an older member would misread its data: a new log command, a new kind of row, or
 * objects or keys that an older server cannot use. A file or record that older releases can ignore needs none.
 *
 * <p>To add a format, make its number {@link #NEWEST}. Call {@code ClusterFormat.require} before the feature writes
 * anything, and show its refusal to the user. Add a data directory to {@code UpgradeTest}, each release's commit to
 * {@code ReleasesIT}, and the format to the manual.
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
