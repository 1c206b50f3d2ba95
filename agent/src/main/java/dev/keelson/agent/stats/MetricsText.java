package dev.keelson.agent.stats;

import java.time.Instant;
import java.util.List;

/** Writes metrics in Prometheus' text format, all with the same timestamp. One request's thread uses an instance. */
final class MetricsText {
  /** The largest range in which a double holds every integer. */
  private static final double WHOLE_MAX = 1L << 53;

  private final StringBuilder text = new StringBuilder();
  private final long millis;
  private String family = "";

  MetricsText(Instant now) {
    this.millis = now.toEpochMilli();
  }

  /** Begins a metric family, to which the following samples belong. */
  void family(String name, String type, String help) {
    family = name;
    text.append("# HELP ").append(name).append(' ').append(help).append('\n')
        .append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  /** {@code labels} alternates between names and values. */
  void sample(long value, List<String> labels) {
    write(Long.toString(value), labels);
  }

  /** Writes whole numbers without a fraction. */
  void sample(double value, List<String> labels) {
    boolean whole = value == Math.rint(value) && Math.abs(value) < WHOLE_MAX;
    write(whole ? Long.toString((long) value) : Double.toString(value), labels);
  }

  private void write(String value, List<String> labels) {
    text.append(family);
    for (int i = 0; i < labels.size(); i += 2) {
      text.append(i == 0 ? '{' : ',').append(labels.get(i))
          .append("=\"").append(escaped(labels.get(i + 1))).append('"');
    }
    text.append(labels.isEmpty() ? " " : "} ").append(value).append(' ').append(millis).append('\n');
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
