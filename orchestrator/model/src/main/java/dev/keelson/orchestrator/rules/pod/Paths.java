package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.List;

/** Validates paths inside volumes. */
final class Paths {
  private Paths() {}

  /** Checks that the path stays below the volume's root. */
  static void descending(FieldValue path) {
    if (path.text().startsWith("/")) {
      path.invalid("must be a relative path");
    }
    noBackSteps(path);
  }

  static void noBackSteps(FieldValue path) {
    if (hasBackSteps(path.text())) {
      path.invalid("must not contain '..'");
    }
  }

  static boolean hasBackSteps(String path) {
    return List.of(path.split("/")).contains("..");
  }

  /** Checks a file's path in a volume. It must not start with {@code ..}, a prefix that kubelet reserves. */
  static void file(FieldValue path) {
    descending(path);
    if (path.text().startsWith("..") && !path.text().startsWith("../")) {
      path.invalid("must not start with '..'");
    }
  }
}
