package dev.keelson.orchestrator.operations.join;

import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.pki.ClusterSeal;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Manages the cluster's single server token. The token is in the store, so that it works at every server and can be
 * replaced in one step. There it is encrypted with the CA's private key: a snapshot of the store must not be enough to
 * obtain that key.
 *
 * <p>Thread-safe. The lock keeps the file and the store in step; {@link #read} does not wait for it.
 */
final class ServerTokens {
  /** Retired IDs are remembered, because a server with an old token in its file would otherwise restore it. */
  private static final int RETIRED_MAX = 1_000;

  static final String PURPOSE = "keelson server token v1";

  private final StoredRecord<Recorded> record;
  private final Path file;
  private final RandomGenerator random;
  private volatile ClusterSeal seal;

  /** @param retired ids of replaced tokens, the latest first */
  record Recorded(String id, String sealed, List<String> retired) {}

  /** @param predecessor the id of the token that it has replaced */
  record Current(JoinToken token, Optional<String> predecessor) {}

  /** {@code random} must be cryptographically secure. */
  ServerTokens(ObjectStore store, ClusterSeal seal, Path certDir, RandomGenerator random) {
    this.record = new StoredRecord<>(store, "server-token", Recorded.class);
    this.seal = seal;
    this.file = certDir.resolve(JoinToken.SERVER_FILE);
    this.random = random;
  }

  /** Encrypts the token for the CA that signs now, so that the former one can be retired. */
  synchronized void reseal(ClusterSeal rotated) {
    seal = rotated;
    var _ = record.updateIf(recorded -> recorded.filter(each -> seal.boxes().getFirst().open(each.sealed()).isEmpty())
        .flatMap(each -> decrypt(each).map(token -> new Recorded(each.id(), sealed(token), each.retired()))));
  }

  /** Updates the file when another server replaces the token, until the result is closed. Backups use the file. */
  AutoCloseable follow() {
    return record.follow("update " + file, this::refreshFile);
  }

  private synchronized void refreshFile() throws IOException {
    var recorded = record.read().filter(each -> decrypt(each).isPresent());
    if (recorded.isPresent()
        && JoinToken.read(file).map(own -> recorded.get().retired().contains(own.id())).orElse(true)) {
      var _ = saveToFile(recorded.get());
    }
  }

  /** Empty if the cluster has none, or its CA has been replaced since. */
  Optional<JoinToken> read() {
    return record.read().flatMap(this::decrypt);
  }

  /**
   * Makes file and store agree. A token in the file that the cluster has never had replaces the cluster's.
   *
   * @param create whether to generate a token if there is none
   */
  synchronized Optional<Current> reconcile(boolean create) throws IOException {
    var own = JoinToken.read(file).filter(token -> token.isForServers() && !token.isDerived());
    if (!create && own.isEmpty() && read().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(saveToFile(record.update(recorded -> {
      var known = recorded.stream().flatMap(ServerTokens::ids).toList();
      return own.filter(token -> !known.contains(token.id())).map(token -> successor(recorded, token))
          .or(() -> recorded.filter(current -> decrypt(current).isPresent()))
          .orElseGet(() -> successor(recorded, JoinToken.forServers(random)));
    })));
  }

  synchronized Current rotate() throws IOException {
    var _ = reconcile(true); // so that the token in the file is retired even if it was never recorded
    return saveToFile(record.update(recorded -> successor(recorded, JoinToken.forServers(random))));
  }

  private Current saveToFile(Recorded recorded) throws IOException {
    var token = decrypt(recorded).orElseThrow();
    if (!JoinToken.read(file).equals(Optional.of(token))) {
      token.write(file);
    }
    return new Current(token, recorded.retired().stream().findFirst());
  }

  private Recorded successor(Optional<Recorded> old, JoinToken token) {
    return new Recorded(token.id(), sealed(token), old.stream().flatMap(ServerTokens::ids).limit(RETIRED_MAX).toList());
  }

  private String sealed(JoinToken token) {
    return seal.boxes().getFirst().seal(token.text().getBytes(StandardCharsets.US_ASCII), random);
  }

  private static Stream<String> ids(Recorded recorded) {
    return Stream.concat(Stream.of(recorded.id()), recorded.retired().stream());
  }

  private Optional<JoinToken> decrypt(Recorded recorded) {
    return seal.open(List.of(recorded.sealed()))
        .flatMap(text -> JoinToken.parse(new String(text, StandardCharsets.US_ASCII)));
  }
}
