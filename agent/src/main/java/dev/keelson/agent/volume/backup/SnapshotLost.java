package dev.keelson.agent.volume.backup;

import dev.keelson.orchestrator.volume.data.Loss;
import java.io.IOException;

/** A restore has failed because of what the repository holds, and not because of the node or the network. */
public final class SnapshotLost extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Loss loss;

  public SnapshotLost(String message, Loss loss) {
    super(message);
    this.loss = loss;
  }

  public Loss loss() {
    return loss;
  }
}
