package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.LostSnapshots;
import java.io.IOException;

/** A restore has failed because of what the repository holds, and not because of the node or the network. */
public final class SnapshotLost extends IOException {
  private final transient LostSnapshots loss;

  public SnapshotLost(String message, LostSnapshots loss) {
    super(message);
    this.loss = loss;
  }

  public LostSnapshots loss() {
    return loss;
  }
}
