package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.flow.FlowSettings;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The flags that limit concurrent requests. */
final class FlowFlags {
  @Option(names = "--enable-priority-and-fairness", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Queue requests as FlowSchemas and PriorityLevelConfigurations specify (default:"
          + " ${DEFAULT-VALUE}).")
  boolean fairness = true;

  @Option(names = "--enable-client-pacing", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "With priority and fairness, slow down a client in a tight loop while others use the server"
          + " (default: ${DEFAULT-VALUE}).")
  boolean pacing = true;

  @Option(names = "--max-requests-inflight", paramLabel = "N", defaultValue = "400",
      description = "Maximum number of concurrent reads; 0 for no limit. Priority levels share the sum of this and"
          + " --max-mutating-requests-inflight (default: ${DEFAULT-VALUE}).")
  int readsMax = FlowSettings.DEFAULT.readsMax();

  @Option(names = "--max-mutating-requests-inflight", paramLabel = "N", defaultValue = "200",
      description = "Maximum number of concurrent writes; 0 for no limit (default: ${DEFAULT-VALUE}).")
  int writesMax = FlowSettings.DEFAULT.writesMax();

  FlowSettings settings() throws IOException {
    if (readsMax < 0 || writesMax < 0) {
      throw new IOException("--max-requests-inflight and --max-mutating-requests-inflight must not be negative");
    }
    if (fairness && readsMax == 0 && writesMax == 0) {
      throw new IOException("--max-requests-inflight and --max-mutating-requests-inflight are both 0, which leaves no"
          + " seats for the priority levels: raise one, or set --enable-priority-and-fairness=false");
    }
    return new FlowSettings(fairness, pacing, readsMax, writesMax);
  }
}
