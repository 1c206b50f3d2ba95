package dev.keelson.orchestrator.program;

import picocli.CommandLine.Option;

/** The log flag of Kubernetes' programs, which most unit files for them set. */
final class VerbosityFlag {
  /** Kubernetes' convention: messages from this level on are for debugging. */
  private static final int DEBUG = 4;

  @Option(names = "--v", paramLabel = "LEVEL",
      description = "Log verbosity, as in Kubernetes: 4 and above add debug messages (default: 0).")
  int verbosity;

  String level() {
    return verbosity >= DEBUG ? "debug" : "info";
  }
}
