package dev.keelson.orchestrator.program;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.release.Release;
import picocli.CommandLine.Option;

/** The flag with which the API server behaves as an earlier release of Kubernetes. */
final class ReleaseFlag {
  /** Empty rather than the latest release, so that a cluster's recorded value does not hold back its next upgrade. */
  @Option(names = "--emulated-version", paramLabel = "VERSION",
      description = "Serve the API and features of this release of Kubernetes, 1.32 to 1.36 (default: the latest).")
  String version = "";

  Release release() {
    try {
      return version.isEmpty() ? Release.LATEST : Release.parse(version);
    } catch (IllegalArgumentException invalid) {
      throw new UserError("--emulated-version: " + invalid.getMessage());
    }
  }
}
