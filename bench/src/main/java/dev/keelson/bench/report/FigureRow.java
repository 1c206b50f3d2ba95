package dev.keelson.bench.report;

import java.util.Optional;

/** One figure of both sides. */
record FigureRow(Optional<Double> ours, Optional<Double> theirs) {
  Optional<Double> ratio() {
    return ours.flatMap(o -> theirs.filter(t -> t > 0).map(t -> o / t));
  }
}
