package dev.keelson.orchestrator.client.liveness;

/** The result of a probe. Agents send these names to servers. */
public enum Reachability {
  /** The machine's kernel accepted or refused a connection. */
  ANSWERS,
  SILENT,
  /** The probe failed for a reason that says nothing about the machine. */
  UNKNOWN
}
