package dev.keelson.orchestrator.history;

import java.util.Optional;

/**
 * The store keys of one change. Its record is at {@code /keelson/history/changes/TIME/RESOURCE/NAMESPACE/NAME/
 * ID/BYTES}, and the version that it replaced is at the same path under {@code /keelson/history/objects/}. Keys sort by
 * time, so old entries form one range, and a key alone is enough to filter and to count.
 *
 * @param millis the time of the change, since the epoch
 * @param id distinguishes changes of one object in the same millisecond
 * @param bytes the total size of the record and the replaced version
 */
public record HistoryKey(long millis, ObjectName object, String id, int bytes) {
  public static final String ROOT = "/keelson/history/";
  public static final String CHANGES = ROOT + "changes/";
  static final String OBJECTS = ROOT + "objects/";

  private static final int TIME_DIGITS = 14;
  private static final int SEGMENTS = 6;

  /** Parses the key of a record or of a replaced version. Returns empty for any other key. */
  public static Optional<HistoryKey> parse(String key) {
    if (!key.startsWith(CHANGES) && !key.startsWith(OBJECTS)) {
      return Optional.empty();
    }
    var parts = key.substring(key.indexOf('/', ROOT.length()) + 1).split("/", -1);
    if (parts.length != SEGMENTS) {
      return Optional.empty();
    }
    int dot = parts[1].indexOf('.');
    var object = dot < 0 ? new ObjectName("", parts[1], parts[2], parts[3])
        : new ObjectName(parts[1].substring(dot + 1), parts[1].substring(0, dot), parts[2], parts[3]);
    try {
      return Optional.of(new HistoryKey(Long.parseLong(parts[0]), object, parts[4], Integer.parseInt(parts[5])));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Formats a time so that it sorts after the paths of all earlier changes, and before all others. */
  static String time(long millis) {
    var digits = Long.toString(Math.max(0, millis));
    return "0".repeat(Math.max(0, TIME_DIGITS - digits.length())) + digits;
  }

  String recordKey() {
    return CHANGES + path();
  }

  String replacedKey() {
    return OBJECTS + path();
  }

  String path() {
    return time(millis) + "/" + object.qualified() + "/" + object.namespace() + "/" + object.name() + "/" + id + "/"
        + bytes;
  }
}
