package dev.keelson.orchestrator.allocate;

/** The range of node ports, both ends included. */
record PortRange(int first, int last) {
  private static final int LOWER_BAND_MIN = 16;
  private static final int LOWER_BAND_MAX = 128;
  private static final int LOWER_BAND_SHARE = 32;

  /** Reads {@code 30000-32767}. */
  static PortRange of(String text) {
    int dash = text.indexOf('-');
    if (dash > 0) {
      int first = port(text.substring(0, dash));
      int last = port(text.substring(dash + 1));
      if (0 < first && first <= last) {
        return new PortRange(first, last);
      }
    }
    throw new IllegalArgumentException("node port range \"" + text + "\" must have the form 30000-32767");
  }

  int size() {
    return last - first + 1;
  }

  boolean contains(int port) {
    return first <= port && port <= last;
  }

  /** Returns the size of the lower band, which is allocated only on request or when the rest is full (KEP-3668). */
  int lowerBand() {
    return size() <= LOWER_BAND_MIN ? 0 : Math.clamp(size() / LOWER_BAND_SHARE, LOWER_BAND_MIN, LOWER_BAND_MAX);
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }

  private static int port(String text) {
    boolean digits = !text.isEmpty() && text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    int port = digits ? Integer.parseInt(text) : 0;
    return port <= 65535 ? port : 0;
  }
}
