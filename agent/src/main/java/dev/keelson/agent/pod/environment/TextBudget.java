package dev.keelson.agent.pod.environment;

/**
 * Limits the text of one environment or one command line. Thirty variables that each repeat the previous one twice
 * would otherwise fill the agent's heap. An instance lives for one call, on one thread.
 */
final class TextBudget {
  /** Linux starts no program whose arguments and variables have more, whatever its stack limit is. */
  private static final int CHARACTERS_MAX = 6 << 20;

  /** Linux also counts a pointer for each string, so empty ones are not free. */
  private static final int OVERHEAD = 4;

  private long used;

  /** Counts a text that is about to be kept, and returns it. */
  String take(String text) throws ConfigFailure {
    used += text.length() + OVERHEAD;
    if (used > CHARACTERS_MAX) {
      throw new ConfigFailure("the environment variables or the command have more than " + (CHARACTERS_MAX >> 20)
          + " MiB, which Linux does not accept; pass large values in a volume");
    }
    return text;
  }
}
