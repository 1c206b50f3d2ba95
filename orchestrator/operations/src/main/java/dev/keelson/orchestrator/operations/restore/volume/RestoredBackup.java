package dev.keelson.orchestrator.operations.restore.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.util.Map;
import java.util.Optional;

/** Remembers in the cluster from which backup it was restored, because its volumes may follow much later. */
public record RestoredBackup(RestClient client) {
  private static final ObjectKey KEY = new ObjectKey("kube-system", "keelson-restored-backup");
  private static final String MANIFEST = "manifest";

  public void record(Manifest manifest) {
    var stored = client.find(ConfigMap.TYPE, KEY);
    var map = stored.orElseGet(ConfigMap::empty).copy()
        .setData(Map.of(MANIFEST, new String(Records.encode(manifest), UTF_8)));
    map.editMetadata().setName(KEY.name());
    var _ = stored.isPresent() ? client.update(ConfigMap.TYPE, map)
        : client.create(ConfigMap.TYPE, KEY.namespace(), map);
  }

  /**
   * Empty if the cluster was not restored, or the volume has been backed up since.
   *
   * @param known the backup, if the caller has just restored it; the cluster may have refused to record it
   */
  Optional<Manifest> of(BackupRecord record, Optional<Manifest> known) {
    return known.or(() -> client.find(ConfigMap.TYPE, KEY)
            .flatMap(map -> Records.decode(map.data().getOrZero(MANIFEST).getBytes(UTF_8), Manifest.class)))
        .filter(manifest -> Moment.of(manifest).includes(record.copies().getFirst()));
  }
}
