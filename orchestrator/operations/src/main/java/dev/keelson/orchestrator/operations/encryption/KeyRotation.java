package dev.keelson.orchestrator.operations.encryption;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.encryption.Encryption;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.encryption.Prefix;
import dev.keelson.orchestrator.history.HistoryKey;
import dev.keelson.orchestrator.history.HistoryRewrite;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.storage.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Replaces the key that encrypts a cluster's Secrets, in short steps that a client requests one after the other. The
 * key file and the store decide which step is safe, never the client. A step can therefore be repeated on any server,
 * and two clients can run at once. Thread-safe.
 */
public final class KeyRotation {
  private static final String SECRETS = "/registry/secrets/";

  private final Path certDir;
  private final KeyHandover handover;
  private final ObjectStore raw;
  private final Encryption encryption;
  private final ObjectStore decrypted;
  private final Supplier<Optional<String>> olderMember;

  /** The stages in order. A stage ends only after every server has confirmed the keys. */
  public enum Stage {
    START,
    /** Servers can decrypt with the new key. */
    ADD,
    /** Servers encrypt with the new key. */
    SWITCH,
    REWRITE,
    /** Servers drop the old key. */
    REMOVE,
    DONE
  }

  /**
   * A client's position in the rotation.
   *
   * @param key the name of the new key
   * @param next the store's key at which the rewriting continues; empty after the last one
   * @param waitingFor names of the servers that have yet to confirm the keys
   */
  public record Progress(Stage stage, String key, String next, long visited, long total, List<String> waitingFor) {
    public static final Progress START = at(Stage.START, "");

    static Progress at(Stage stage, String key) {
      return new Progress(stage, key, "", 0, 0, List.of());
    }
  }

  KeyRotation(Path certDir, KeyHandover handover, ObjectStore raw, Encryption encryption,
      Supplier<Optional<String>> olderMember) {
    this.certDir = certDir;
    this.handover = handover;
    this.raw = raw;
    this.encryption = encryption;
    this.decrypted = encryption.store();
    this.olderMember = olderMember;
  }

  boolean isUnfinished() throws IOException {
    return EncryptionKeys.parse(text(SharedKeyFiles.read(certDir))).filter(EncryptionKeys::isRotating).isPresent();
  }

  Map<Prefix, Long> countByKey() {
    var counts = new HashMap<Prefix, Long>();
    StoreScan.forEach(raw, SECRETS, stored -> counts.merge(Prefix.of(stored.value()), 1L, Long::sum));
    return counts;
  }

  Progress step(Progress last) throws IOException {
    handover.catchUp();
    var keys = keys(SharedKeyFiles.read(certDir));
    if (last.stage() == Stage.START || keys.equals(EncryptionKeys.NONE)) {
      return begin(keys);
    }
    // Ask after reading the keys: servers that have confirmed the last change then have these keys, or later ones.
    var behind = handover.laggingServers().stream().map(KeyHandover.Server::name).sorted().toList();
    var name = keys.newest().name();
    if (!behind.isEmpty()) {
      return new Progress(last.stage(), last.key(), last.next(), last.visited(), last.total(), behind);
    }
    if (!keys.equals(keys.writingWithNewest())) {
      publish(keys, keys.writingWithNewest());
      return Progress.at(Stage.SWITCH, name);
    }
    if (name.equals(last.key()) && last.stage() == Stage.REMOVE && !keys.isRotating()) {
      return Progress.at(Stage.DONE, name);
    }
    if (!name.equals(last.key()) || last.stage() != Stage.REWRITE) {
      return startRewrite(name);
    }
    if (last.next().startsWith(HistoryKey.CHANGES)) {
      var next = HistoryRewrite.rewritePage(decrypted, last.next()).orElse("");
      return new Progress(Stage.REWRITE, name, next, last.visited(), last.total(), List.of());
    }
    return last.next().startsWith(SECRETS) ? rewrite(last) : finish(keys);
  }

  private Progress begin(EncryptionKeys keys) throws IOException {
    olderMember.get().ifPresent(message -> {
      throw Refusals.badRequest("Secrets cannot be encrypted yet: " + message);
    });
    var next = keys.isRotating() ? keys : keys.withNewKey(new SecureRandom());
    // Publish even unchanged keys: a restored store may not know the keys that the files have.
    publish(keys, next);
    return Progress.at(Stage.ADD, next.newest().name());
  }

  private Progress startRewrite(String key) {
    return new Progress(Stage.REWRITE, key, SECRETS, 0, raw.count(SECRETS), List.of());
  }

  /** Writes to the store directly, so that no webhook can change or refuse a Secret. */
  private Progress rewrite(Progress last) {
    var page = new ArrayList<Stored>();
    var next = StoreScan.page(decrypted, SECRETS, last.next(), page::add);
    // A write that comes in between uses the new key too.
    page.stream().filter(Stored::isStale)
        .forEach(stored -> decrypted.replace(stored.key(), stored.value(), stored.revision()));
    long visited = last.visited() + page.size();
    return new Progress(Stage.REWRITE, last.key(), next.orElse(HistoryKey.CHANGES), visited,
        Math.max(visited, last.total()), List.of());
  }

  private Progress finish(EncryptionKeys keys) throws IOException {
    var name = keys.newest().name();
    if (countByKey().keySet().stream().anyMatch(prefix -> !prefix.name().equals(name))) {
      return startRewrite(name);
    }
    HistoryRewrite.rewriteAll(decrypted); // finds nothing, unless a client has skipped those steps
    raw.compact(raw.currentRevision()); // earlier versions have the old key, or none
    if (keys.isRotating()) {
      publish(keys, keys.withoutOldKeys());
    }
    return Progress.at(Stage.REMOVE, name);
  }

  /** Does nothing if another client has changed the keys meanwhile; the next step starts from the new keys. */
  private void publish(EncryptionKeys expected, EncryptionKeys next) throws IOException {
    handover.publish(
        files -> keys(files).equals(expected) ? Map.of(SharedKeyFiles.ENCRYPTION, validatedText(next)) : Map.of());
  }

  /** Refuses a key file that lacks a key in use: it replaces the file on every server, so the key would be lost. */
  private String validatedText(EncryptionKeys next) throws IOException {
    var file = certDir.resolve(SharedKeyFiles.ENCRYPTION);
    if (!encryption.isReadableWith(EncryptionConfig.parse(new TextFile(file.toString(), next.text())))) {
      throw Refusals.badRequest(file + " is missing or lacks a key that the cluster uses, so no key was changed: copy"
          + " the file from another server or a backup, and run the command again");
    }
    return next.text();
  }

  private EncryptionKeys keys(Map<String, String> files) {
    return EncryptionKeys.parse(text(files)).orElseThrow(() -> Refusals.badRequest(
        certDir.resolve(SharedKeyFiles.ENCRYPTION) + " has been edited: restore it from another server, or name it"
            + " with --encryption-provider-config and change its keys yourself"));
  }

  private static String text(Map<String, String> files) {
    return files.getOrDefault(SharedKeyFiles.ENCRYPTION, "");
  }
}
