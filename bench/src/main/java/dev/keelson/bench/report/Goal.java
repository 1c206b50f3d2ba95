package dev.keelson.bench.report;

import java.util.Optional;

/** A target for Keelson's figure, or for its ratio to the peer's figure. */
public record Goal(boolean ofRatio, boolean atLeast, double bound) {
  public static Goal ratioAtLeast(double bound) {
    return new Goal(true, true, bound);
  }

  public static Goal ratioAtMost(double bound) {
    return new Goal(true, false, bound);
  }

  public static Goal atMost(double bound) {
    return new Goal(false, false, bound);
  }

  /** Empty if the figure that it is about was not measured. */
  Optional<Boolean> isMetBy(FigureRow row) {
    return (ofRatio ? row.ratio() : row.ours()).map(value -> atLeast ? value >= bound : value <= bound);
  }

  String text() {
    return (ofRatio ? "ratio " : "") + (atLeast ? ">= " : "<= ") + Double.toString(bound).replaceFirst("\\.0$", "");
  }
}
