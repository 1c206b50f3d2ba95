package dev.keelson.orchestrator.session;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the console.
 *
 * @param enabled {@code --console}
 * @param clientSecretFile {@code --console-oidc-client-secret-file}
 * @param scopes {@code --console-oidc-scopes}
 */
public record ConsoleSettings(boolean enabled, Optional<Path> clientSecretFile, List<String> scopes) {
  public static final ConsoleSettings DEFAULT =
      new ConsoleSettings(true, Optional.empty(), List.of("openid", "email", "profile"));

  public ConsoleSettings {
    scopes = List.copyOf(scopes);
  }

  /** Reads the file at each call, so that a new secret needs no restart. */
  public Optional<String> clientSecret() throws IOException {
    if (clientSecretFile.isEmpty()) {
      return Optional.empty();
    }
    var secret = TextFile.read(clientSecretFile.get()).text().strip();
    if (secret.isEmpty() || secret.lines().count() > 1) {
      throw new IOException(clientSecretFile.get() + " must contain the OIDC client secret, on one line");
    }
    return Optional.of(secret);
  }
}
