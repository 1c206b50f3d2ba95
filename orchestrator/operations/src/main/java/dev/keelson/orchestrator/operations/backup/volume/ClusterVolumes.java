package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Implements {@link VolumeBackups} through the server's API.
 *
 * @param kubeconfig an administrator's kubeconfig; read for each backup, because the server renews it
 */
public record ClusterVolumes(Path kubeconfig, InstantSource clock, Consumer<String> progress) implements VolumeBackups {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Override
  public Optional<String> copy(VolumeSettings settings, CopyRequest round) throws InterruptedException {
    try (var transport = connect()) {
      return new Copier(new RestClient(transport), settings, round, clock, progress).run();
    } catch (IOException | Refusal | Unreachable failed) {
      return Optional.of("all volumes: cannot list them (" + Jobs.cause(failed) + "); check the server with \"keelson"
          + " status\"");
    }
  }

  @Override
  public CheckResult check(VolumeSettings settings, Series series) throws InterruptedException {
    try (var transport = connect()) {
      return new Checker(new RestClient(transport), settings, series, progress).run();
    } catch (IOException | Refusal | Unreachable failed) {
      progress.accept("Failed to check the snapshots of volumes; the next backup retries: " + Jobs.cause(failed));
      return CheckResult.NOTHING;
    }
  }

  @Override
  public int prune(VolumeSettings settings, Series series, CheckResult checked) throws InterruptedException {
    try (var transport = connect()) {
      return new Pruner(new RestClient(transport), settings, series, progress).run(checked);
    } catch (IOException | Refusal | Unreachable failed) {
      progress.accept("Failed to delete old snapshots of volumes; the next backup retries: " + Jobs.cause(failed));
      return 0;
    }
  }

  /** See {@link Verifier#run}. */
  public void verify(Manifest backup, SavedVolumes saved, Verifier.Depth depth, S3Flags s3, Duration timeout)
      throws InterruptedException {
    try (var transport = connect()) {
      new Verifier(new RestClient(transport), s3, timeout, progress).run(backup, saved, depth);
    } catch (IOException | Refusal | Unreachable failed) {
      throw new UserError("cannot check the backup's volumes without the cluster (" + Jobs.cause(failed) + "): run this"
          + " on a server that is up, or check only the store with \"keelson backup verify --no-volumes\"", failed);
    }
  }

  private HttpsTransport connect() throws IOException {
    return HttpsTransport.withLongTimeouts(Kubeconfig.read(kubeconfig), "keelson", TIMEOUT);
  }
}
