package dev.keelson.agent.network.selftest;

/** What the self-test checks. */
public enum Check {
  FORWARDING("forwarding between pods"),
  POLICIES("network policy filtering"),
  SERVICES("access to Services"),
  DNS("DNS for pods");

  private final String part;

  Check(String part) {
    this.part = part;
  }

  /** Returns the subject of "... is not working". */
  String part() {
    return part;
  }
}
