package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.status.Refusal;
import java.util.function.Supplier;

/** Repeats a read followed by a conditional write when another writer came between them. */
final class Conflicts {
  private static final int ATTEMPTS_MAX = 20;

  private Conflicts() {}

  static <T> T retry(Supplier<T> readAndWrite) {
    for (int attempt = 1; ; attempt++) {
      try {
        return readAndWrite.get();
      } catch (Refusal refusal) {
        if (refusal.code() != 409 || attempt == ATTEMPTS_MAX) {
          throw refusal;
        }
      }
    }
  }
}
