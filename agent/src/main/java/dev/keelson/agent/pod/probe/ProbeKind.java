package dev.keelson.agent.pod.probe;

/** The kinds of probes: startup, liveness, readiness. */
enum ProbeKind {
  /** Whether the container has come up; until then the others are not asked. */
  STARTUP("startup", "Startup"),
  LIVENESS("liveness", "Liveness"),
  READINESS("readiness", "Readiness");

  private final String text;
  private final String title;

  ProbeKind(String text, String title) {
    this.text = text;
    this.title = title;
  }

  /** In events about what was done. */
  String text() {
    return text;
  }

  /** Where an event begins with it. */
  String title() {
    return title;
  }
}
