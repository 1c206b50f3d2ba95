package dev.keelson.orchestrator.operations.backup.volume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.encryption.KeySearch;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The volume catalog and related objects inside a backup of the store.
 *
 * @param existing the names of its PersistentVolumes
 * @param key the Secret with the key to the repositories; empty if only a KMS can decrypt it
 */
public record SavedVolumes(List<BackupRecord> catalog, Set<String> existing, Optional<Secret> key) {
  /** A store without this text has no catalog. */
  public static final String RECORD_PREFIX = "keelson-volume-";
  public static final SavedVolumes NONE = new SavedVolumes(List.of(), Set.of(), Optional.empty());

  private static final String RECORDS = "/registry/configmaps/kube-system/" + RECORD_PREFIX;
  private static final String VOLUMES = "/registry/persistentvolumes/";
  private static final String KEY = "/registry/secrets/" + Catalog.SECRET;

  /** Throws a {@link UserError} if the catalog cannot be read, or lacks its key. */
  public static SavedVolumes read(StoreState store, KeySearch keys) {
    var catalog = new ArrayList<BackupRecord>();
    store.forEach(RECORDS, RECORDS + "~", (name, value) -> {
      var map = ConfigMap.of(decode(name, value, keys).orElseThrow(() -> new UserError("cannot decrypt " + name
          + " with the backup's keys: check only the store with \"keelson backup verify --no-volumes\"")));
      if (Catalog.isRecord(map)) {
        catalog.add(Catalog.read(map));
      }
    });
    catalog.removeIf(record -> record.copies().isEmpty());
    var existing = new HashSet<String>();
    store.forEach(VOLUMES, VOLUMES + "~", (name, _) -> existing.add(name.substring(VOLUMES.length())));
    var key = store.value(KEY);
    if (key.isEmpty() && !catalog.isEmpty()) {
      throw new UserError("the backup lacks the Secret " + Catalog.SECRET + ", without which no volume can be"
          + " restored: restore that from an earlier backup, and save another");
    }
    return new SavedVolumes(catalog, existing, key.flatMap(value -> decode(KEY, value, keys)).map(Secret::of));
  }

  private static Optional<JsonNode> decode(String name, byte[] value, KeySearch keys) {
    return keys.decrypt(new Stored(name, value, 0)).flatMap(plain -> Records.decode(plain, JsonNode.class));
  }
}
