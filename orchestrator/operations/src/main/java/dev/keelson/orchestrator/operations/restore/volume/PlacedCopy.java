package dev.keelson.orchestrator.operations.restore.volume;

import dev.keelson.orchestrator.volume.data.NodeCopy;
import java.util.List;
import java.util.Locale;

/** A copy of a volume, and the node that has it. Agents of 0.2.0 report no path for a copy in use. */
public record PlacedCopy(String node, NodeCopy copy) {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

  /** The value of {@code --from-copy}. */
  String location() {
    return copy.role() == NodeCopy.Role.LIVE ? node : node + ":" + copy.path();
  }

  String text() {
    return "node " + node + " has " + (copy.role() == NodeCopy.Role.INCOMING ? "a possibly incomplete copy" : "a copy")
        + (copy.path().isEmpty() ? "" : " in " + copy.path())
        + (copy.bytes() < 0 ? "" : " (" + formatSize(copy.bytes()) + ")");
  }

  public static String formatSize(long bytes) {
    if (bytes < 1024) { // so that a little data does not look like none
      return bytes + " B";
    }
    double amount = bytes / 1024.0;
    int unit = 0;
    for (; amount >= 1024 && unit < UNITS.size() - 1; unit++) {
      amount /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
  }
}
