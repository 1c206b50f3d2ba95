package dev.keelson.orchestrator.operations.shared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.KeyFingerprints;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses to start a server whose keys are not the cluster's. The fingerprints are in the store. A member keeps a copy,
 * because with a foreign CA for peers it could never read the store.
 *
 * @param memberDirectory {@code DATA-DIR/member}
 * @param usesPeerKeys whether the member uses the CA in {@code CERT-DIR/etcd}
 * @param replaces whether the operator has declared this server's keys the cluster's
 */
public record KeyCheck(Path certDir, KeyFlags flags, Path memberDirectory, boolean usesPeerKeys, boolean replaces) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyCheck.class);

  /** The key of the ConfigMap with the client CA, used if the cluster has no fingerprints yet. */
  private static final String AUTHENTICATION = "/registry/configmaps/kube-system/extension-apiserver-authentication";

  /** Compares with the keys of this member's last start. Must precede the creation of missing keys. */
  public void verifyBeforeStart() throws IOException {
    var known = remembered();
    if (known.isPresent() && !replaces) {
      require(own(), usesPeerKeys ? known.get() : known.get().withoutPeers());
    }
  }

  /** Compares with the cluster's keys, and records this server's: they may include new ones during a rotation. */
  public void verifyAgainstStore(ObjectStore store) throws IOException {
    var own = own().withoutPeers();
    var _ = record(store).update(recorded -> {
      var cluster = recorded.or(() -> published(store)).orElse(own);
      if (!replaces) {
        require(own, cluster);
      } else if (own.mismatch(cluster).isPresent()) {
        LOG.warn("Replacing the cluster's keys with those in {}; remove --replace-cluster-keys now", certDir);
      }
      return own;
    });
  }

  /** Keeps the fingerprints for {@link #verifyBeforeStart}. */
  public void remember() throws IOException {
    var own = own();
    if (!remembered().equals(Optional.of(own))) {
      Records.write(savedFile(), own);
    }
  }

  private static StoredRecord<KeyFingerprints> record(ObjectStore store) {
    return new StoredRecord<>(store, "keys", KeyFingerprints.class);
  }

  /** Reads the published client CA. Without it, a server with wrong keys that upgrades first would lock others out. */
  private static Optional<KeyFingerprints> published(ObjectStore store) {
    var pem = store.get(AUTHENTICATION).object().flatMap(stored -> Records.decode(stored.value(), JsonNode.class))
        .map(map -> ConfigMap.of(map).data().getOrZero("client-ca-file")).orElse("");
    try {
      return Optional.of(
          new KeyFingerprints(KeyFingerprints.of(Certificates.parse(pem, AUTHENTICATION)), List.of(), List.of()));
    } catch (IOException edited) {
      return Optional.empty();
    }
  }

  private KeyFingerprints own() throws IOException {
    var own = KeyFingerprints.read(certDir, flags);
    return usesPeerKeys ? own : own.withoutPeers();
  }

  /** A damaged copy counts as none, because the store has the fingerprints too. */
  private Optional<KeyFingerprints> remembered() throws IOException {
    return Files.exists(savedFile()) ? Records.decode(TextFile.bytes(savedFile()), KeyFingerprints.class)
        : Optional.empty();
  }

  private Path savedFile() {
    return memberDirectory.resolve("key-fingerprints.json");
  }

  private void require(KeyFingerprints own, KeyFingerprints cluster) {
    own.mismatch(cluster).ifPresent(kind -> {
      throw new UserError("this server's keys are not the cluster's (the " + kind + " differs or is missing): copy"
          + " ca.*, sa.* and etcd/ca.* from another server or a backup to " + certDir + " and use the same key flags,"
          + " or, if the cluster's keys are lost or are being replaced, start once with --replace-cluster-keys");
    });
  }
}
