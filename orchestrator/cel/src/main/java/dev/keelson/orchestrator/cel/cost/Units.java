package dev.keelson.orchestrator.cel.cost;

/** The cost units of CEL (cel-go's common/cost). */
final class Units {
  static final long NEW_LIST = 10;
  static final long NEW_MAP = 30;
  static final long NEW_STRUCT = 40;

  /** For a character that is read. */
  static final double CHARACTER = 0.1;

  /** For a character of a regular expression, at each character that it is held against. */
  static final double PATTERN = 0.25;

  /** For a question to the authorizers: two in an expression are all right. */
  static final long AUTHORIZATION = 350_000;

  private Units() {}
}
