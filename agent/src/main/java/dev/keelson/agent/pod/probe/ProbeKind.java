package dev.keelson.agent.pod.probe;

/** A probe type, with its names for events and metrics. */
enum ProbeKind {
  /** The other probes wait until this one has passed. */
  STARTUP("startup", "Startup"),
  LIVENESS("liveness", "Liveness"),
  READINESS("readiness", "Readiness");

  private final String text;
  private final String title;

  ProbeKind(String text, String title) {
    this.text = text;
    this.title = title;
  }

  /** Returns the name for the middle of a sentence. */
  String text() {
    return text;
  }

  /** Returns the capitalized name. */
  String title() {
    return title;
  }
}
