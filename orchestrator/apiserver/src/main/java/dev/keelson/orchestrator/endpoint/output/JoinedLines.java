package dev.keelson.orchestrator.endpoint.output;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Joins several events so that they are sent with one write. Watchers that need the same events in a row share the
 * result: with a thousand watchers, copying would cost more than everything else done for an event. Thread-safe.
 */
public final class JoinedLines {
  private static final class Batch {
    private final List<byte[]> lines;
    private final byte[] joined;

    Batch(List<byte[]> lines) {
      this.lines = List.copyOf(lines);
      this.joined = concatenated(lines);
    }
  }

  private final AtomicReference<@Nullable Batch> last = new AtomicReference<>();

  /** Returns the concatenated events, which the caller must not modify. */
  byte[] join(List<byte[]> lines) {
    if (lines.size() == 1) {
      return lines.getFirst();
    }
    Batch known = last.get();
    if (known == null || !known.lines.equals(lines)) { // compares the arrays by identity
      known = new Batch(lines);
      last.set(known); // a race joins twice, nothing else
    }
    return known.joined;
  }

  private static byte[] concatenated(List<byte[]> lines) {
    byte[] joined = new byte[lines.stream().mapToInt(line -> line.length).sum()];
    int at = 0;
    for (byte[] line : lines) {
      System.arraycopy(line, 0, joined, at, line.length);
      at += line.length;
    }
    return joined;
  }
}
