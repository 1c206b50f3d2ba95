package dev.keelson.orchestrator.codec;

import dev.keelson.base.GoQuote;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Collects a document's unknown and duplicate fields, and its first fatal error. One decoding call uses it. */
final class Findings {
  private static final int PATH_CHARS_MAX = 4096;

  private final SequencedSet<String> problems = new LinkedHashSet<>();
  private @Nullable String error;
  private int duplicates;

  void unknown(String path) {
    add("unknown field " + GoQuote.quote(path));
  }

  /** Records a duplicate field. Stops at a limit, because a body can repeat a key very often below a huge path. */
  void duplicate(DocumentPath path) {
    if (duplicates++ < Limits.PROBLEMS_MAX) {
      var text = path.text();
      add("duplicate field " + GoQuote.quote(text.substring(0, Math.min(text.length(), PATH_CHARS_MAX))));
    }
  }

  void add(String problem) {
    if (problems.size() < Limits.PROBLEMS_MAX) {
      problems.add(problem);
    }
  }

  /** Keeps only the first error, as Go does. */
  void error(String text) {
    if (error == null) {
      error = text;
    }
  }

  Optional<String> error() {
    return Optional.ofNullable(error);
  }

  List<String> problems() {
    return List.copyOf(problems);
  }
}
