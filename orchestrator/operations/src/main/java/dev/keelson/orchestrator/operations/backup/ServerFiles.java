package dev.keelson.orchestrator.operations.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.operations.backup.destination.DirectoryTarget;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The files of the server that is backed up.
 *
 * @param config its {@code --config}
 * @param passphrase the file with the passphrase for its backups; empty to use the server token
 */
public record ServerFiles(Path dataDirectory, Path certDir, Optional<Path> config, Optional<Path> passphrase) {
  private static final String CONFIG = "config.yaml";
  /** The only place where a joined server keeps its {@code --tls-san}. */
  private static final String INHERITED_NAMES = "apiserver.san";

  /** Returns the secret for the next backup; empty if that is the server token, and the server has none. */
  public Optional<BackupSecret> secret() throws IOException {
    return passphrase.isPresent() ? passphrase.map(BackupSecret::ofPassphraseFile)
        : JoinToken.read(certDir.resolve(JoinToken.SERVER_FILE)).map(BackupSecret::ofToken);
  }

  /** Requests the server token if it is missing. Without {@code keelson init}, the first request creates it. */
  public void ensureSecret(RestClient server) {
    if (passphrase.isEmpty() && Files.notExists(certDir.resolve(JoinToken.SERVER_FILE))) {
      try {
        var _ = server.post(JoinTokens.SERVER_TOKEN_PATH, JsonNodeFactory.instance.objectNode());
      } catch (Refusal refused) {
        // The backup fails for lack of a secret, with the remedy.
      }
    }
  }

  BackupSecret requireSecret() throws IOException {
    return secret().orElseThrow(() -> new UserError("there is no server token in " + certDir + " to encrypt the backup"
        + " with: run \"keelson token --as=server\" on this server, or give a passphrase file"));
  }

  Contents contents() throws IOException {
    // Reading would create the directory.
    var keys = Files.isDirectory(certDir) ? SharedKeyFiles.read(certDir) : new HashMap<String, String>();
    if (keys.isEmpty()) {
      throw new UserError(certDir + " has none of the cluster's keys, so a backup could not be restored: correct"
          + " --cert-dir, or take the backup on another server");
    }
    for (var name : List.of(JoinToken.SERVER_FILE, INHERITED_NAMES)) {
      if (Files.exists(certDir.resolve(name))) {
        keys.put(name, TextFile.read(certDir.resolve(name)).text());
      }
    }
    var texts = new HashMap<String, String>();
    if (config.isPresent()) {
      texts.put(CONFIG, TextFile.read(config.get()).text());
      var dropIns = new DirectoryTarget(Path.of(config.get() + ".d"));
      for (var file : dropIns.list()) {
        if (file.name().matches("[^.].*\\.ya?ml")) {
          texts.put(CONFIG + ".d/" + file.name(), TextFile.read(dropIns.directory().resolve(file.name())).text());
        }
      }
    }
    return new Contents(keys, texts, new BackupState(dataDirectory).namedFiles().read(certDir));
  }
}
