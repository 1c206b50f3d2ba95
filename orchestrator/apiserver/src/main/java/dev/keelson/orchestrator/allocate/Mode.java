package dev.keelson.orchestrator.allocate;

/** What an allocation does with the addresses and ports that it finds. */
enum Mode {
  TAKE,
  /** Stores nothing, and refuses what {@link #TAKE} would refuse. */
  CHECK,
  /** The dry run of kube-apiserver: it stores nothing, and does not compare node ports with their range. */
  DRY_RUN
}
