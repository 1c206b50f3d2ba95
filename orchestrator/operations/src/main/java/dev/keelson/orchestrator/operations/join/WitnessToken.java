package dev.keelson.orchestrator.operations.join;

import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.pki.ClusterSeal;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/** Keeps a witness's server token current. A witness admits no servers, but needs it for backups and to rejoin. */
public final class WitnessToken {
  private WitnessToken() {}

  /** Updates the token's file when a server replaces the token, until the result is closed. */
  public static AutoCloseable follow(ObjectStore store, Path certDir, KeyHandover handover) throws IOException {
    var tokens = new ServerTokens(store, seal(certDir), certDir, new SecureRandom());
    handover.onChange(() -> tokens.reseal(seal(certDir)));
    return tokens.follow();
  }

  private static ClusterSeal seal(Path certDir) throws IOException {
    return ClusterSeal.of(SharedKeyFiles.read(certDir), ServerTokens.PURPOSE);
  }
}
