package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.server.SingleSignOn;
import dev.keelson.orchestrator.session.ConsoleSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of the web console. */
final class ConsoleFlags {
  private static final Path UNSET = Path.of("");

  @Option(names = "--console", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Serve the web console at /ui/, and sandbox the proxied pages of pods, services and nodes (default:"
          + " ${DEFAULT-VALUE}).")
  boolean enabled = true;

  @Option(names = "--console-oidc-client-secret-file", paramLabel = "FILE",
      description = "File with the client secret for logging in to the console through the OpenID Connect provider"
          + " (default: none, for a public client).")
  Path clientSecretFile = UNSET;

  @Option(names = "--console-oidc-scopes", paramLabel = "SCOPE", split = ",", defaultValue = "openid,email,profile",
      description = "Scopes that the console requests from that provider (default: ${DEFAULT-VALUE}).")
  List<String> scopes = ConsoleSettings.DEFAULT.scopes();

  /** Checks the flags and the secret's file. */
  ConsoleSettings settings(SingleSignOn signOn) throws IOException {
    var settings = new ConsoleSettings(enabled, Optional.of(clientSecretFile).filter(file -> !file.equals(UNSET)),
        scopes);
    boolean given = settings.clientSecretFile().isPresent() || !scopes.equals(ConsoleSettings.DEFAULT.scopes());
    if (given && signOn.issuer().isEmpty() && signOn.authenticationConfig().isEmpty()) {
      throw new IOException("--console-oidc-" + (settings.clientSecretFile().isPresent() ? "client-secret-file"
          : "scopes") + " needs --oidc-issuer-url or --authentication-config: set one of them, or remove the flag");
    }
    if (!scopes.contains("openid")) {
      throw new IOException("--console-oidc-scopes must contain openid, or the provider issues no ID token");
    }
    var _ = settings.clientSecret();
    return settings;
  }
}
