package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reaches the volumes through the server's API.
 *
 * @param kubeconfig an administrator's; read for each backup, because the server renews it
 */
public record ClusterVolumes(Path kubeconfig, InstantSource clock, Consumer<String> progress) implements VolumeBackups {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Override
  public Optional<String> copy(VolumeSettings settings, String owner, Instant since) throws InterruptedException {
    try (var transport = connect()) {
      return new Copier(new RestClient(transport), settings, owner, clock, progress).run(since);
    } catch (IOException | Refusal | Unreachable failed) {
      return Optional.of("all volumes: cannot list them (" + Jobs.cause(failed) + "); check the server with \"keelson"
          + " status\"");
    }
  }

  @Override
  public int prune(VolumeSettings settings, String owner, List<Instant> retained) throws InterruptedException {
    try (var transport = connect()) {
      return new Pruner(new RestClient(transport), settings, owner, progress).run(retained);
    } catch (IOException | Refusal | Unreachable failed) {
      progress.accept("Failed to delete old snapshots of volumes; the next backup retries: " + Jobs.cause(failed));
      return 0;
    }
  }

  private HttpsTransport connect() throws IOException {
    return HttpsTransport.patient(Kubeconfig.read(kubeconfig), "keelson", PATIENCE);
  }
}
