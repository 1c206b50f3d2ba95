package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/** Builds the jobs that this package sends to agents. */
final class Jobs {
  private Jobs() {}

  static Job create(Job.Kind kind, List<JobItem> items, Repository repository) {
    return new Job(HexFormat.of().toHexDigits(new SecureRandom().nextLong()), kind, "", items, repository, Peer.NONE);
  }

  /** Returns an item for a job that uses only the volume's repository, not its data. */
  static JobItem item(RestClient client, String volume, List<String> snapshots, RepositoryOptions handling) {
    return new JobItem(volume, 0, false, volume, new Catalog(client).password(volume), snapshots).with(handling);
  }

  /** Returns a failure's message. Throws if the thread was interrupted: a stopping server is not a failed backup. */
  static String cause(Exception failed) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return Causes.of(failed);
  }
}
