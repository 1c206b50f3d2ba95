package dev.keelson.orchestrator.cel.cost;

/** The cost units of CEL (cel-go's common/cost). */
final class Units {
  static final long NEW_LIST = 10;
  static final long NEW_MAP = 30;
  static final long NEW_STRUCT = 40;

  /** The cost of reading a character. */
  static final double CHARACTER = 0.1;

  /** The cost factor per character of a regular expression. */
  static final double PATTERN = 0.25;

  /** The cost of an authorization check: the limit allows two per expression. */
  static final long AUTHORIZATION = 350_000;

  private Units() {}
}
