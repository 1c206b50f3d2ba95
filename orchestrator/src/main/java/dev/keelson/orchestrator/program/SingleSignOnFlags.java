package dev.keelson.orchestrator.program;

import dev.keelson.base.GoDuration;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.authn.WebhookTokens;
import dev.keelson.orchestrator.authn.oidc.AuthenticationConfig;
import dev.keelson.orchestrator.authn.oidc.ClaimMapping;
import dev.keelson.orchestrator.authn.oidc.IssuerAddress;
import dev.keelson.orchestrator.authn.oidc.JwtIssuer;
import dev.keelson.orchestrator.authz.webhook.AuthorizationConfig;
import dev.keelson.orchestrator.authz.webhook.AuthorizerEntry;
import dev.keelson.orchestrator.authz.webhook.WebhookSettings;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.server.SingleSignOn;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import dev.keelson.orchestrator.webhook.ReviewClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags of kube-apiserver for OpenID Connect, and for authentication and authorization webhooks. */
final class SingleSignOnFlags {
  private static final Path UNSET = Path.of("");

  @Spec(Spec.Target.MIXEE)
  @Nullable CommandSpec command;

  @Option(names = "--oidc-issuer-url", paramLabel = "URL",
      description = "HTTPS URL of the OpenID Connect provider whose ID tokens are accepted (default: none).")
  String issuerUrl = "";

  @Option(names = "--oidc-client-id", paramLabel = "ID", description = "Client ID that ID tokens must be issued for.")
  String clientId = "";

  @Option(names = "--oidc-ca-file", paramLabel = "FILE",
      description = "CA bundle for verifying the provider's certificate (default: the system's trusted CAs).")
  Path caFile = UNSET;

  @Option(names = "--oidc-username-claim", paramLabel = "CLAIM",
      description = "Claim that contains the user name (default: ${DEFAULT-VALUE}).")
  String usernameClaim = "sub";

  @Option(names = "--oidc-username-prefix", paramLabel = "PREFIX",
      description = "Prefix for user names; - for none (default: the issuer URL and #, or none for the claim email).")
  String usernamePrefix = "";

  @Option(names = "--oidc-groups-claim", paramLabel = "CLAIM",
      description = "Claim that contains the user's groups (default: none).")
  String groupsClaim = "";

  @Option(names = "--oidc-groups-prefix", paramLabel = "PREFIX",
      description = "Prefix for group names (default: none).")
  String groupsPrefix = "";

  @Option(names = "--oidc-signing-algs", paramLabel = "ALG", split = ",", defaultValue = "RS256",
      description = "Accepted signing algorithms: RS, ES or PS with 256, 384 or 512 (default: ${DEFAULT-VALUE}).")
  List<String> algorithms = List.of("RS256");

  @Option(names = "--oidc-required-claim", paramLabel = "CLAIM=VALUE", split = ",",
      description = "Claim that ID tokens must have, with its value; may be repeated.")
  List<String> requiredClaims = new ArrayList<>();

  @Option(names = "--authentication-config", paramLabel = "FILE",
      description = "AuthenticationConfiguration file, instead of the --oidc flags; reloaded when it changes.")
  Path authenticationConfig = UNSET;

  @Option(names = "--authentication-token-webhook-config-file", paramLabel = "FILE",
      description = "Kubeconfig file of a webhook that verifies bearer tokens.")
  Path tokenWebhook = UNSET;

  @Option(names = "--authentication-token-webhook-version", paramLabel = "VERSION",
      description = "Version of the TokenReviews for that webhook: v1 or v1beta1 (default: ${DEFAULT-VALUE}).")
  String tokenVersion = "v1beta1";

  @Option(names = "--authentication-token-webhook-cache-ttl", paramLabel = "DURATION",
      description = "Time to cache the responses of that webhook (default: ${DEFAULT-VALUE}).")
  String tokenTtl = "2m";

  @Option(names = "--authorization-config", paramLabel = "FILE",
      description = "AuthorizationConfiguration file, instead of --authorization-mode; reloaded when it changes.")
  Path authorizationConfig = UNSET;

  @Option(names = "--authorization-webhook-config-file", paramLabel = "FILE",
      description = "Kubeconfig file of the webhook for --authorization-mode=Webhook.")
  Path accessWebhook = UNSET;

  @Option(names = "--authorization-webhook-version", paramLabel = "VERSION",
      description = "Version of the SubjectAccessReviews for that webhook: v1 or v1beta1 (default: ${DEFAULT-VALUE}).")
  String accessVersion = "v1beta1";

  @Option(names = "--authorization-webhook-cache-authorized-ttl", paramLabel = "DURATION",
      description = "Time to cache responses of that webhook that allow a request (default: ${DEFAULT-VALUE}).")
  String authorizedTtl = "5m";

  @Option(names = "--authorization-webhook-cache-unauthorized-ttl", paramLabel = "DURATION",
      description = "Time to cache its other responses (default: ${DEFAULT-VALUE}).")
  String unauthorizedTtl = "30s";

  /**
   * Checks the flags and reads their files. All checks are here, before {@code --replace-cluster-settings} records the
   * flags: the other servers would inherit a mistake, and fail at their next start.
   *
   * @param ownIssuer {@code --service-account-issuer}
   * @param modes {@code --authorization-mode}
   * @param policyFile {@code --authorization-policy-file}
   */
  SingleSignOn settings(String ownIssuer, List<String> modes, @Nullable Path policyFile) throws IOException {
    if (isSet(authenticationConfig)) {
      refuseGiven("--oidc-", "and --authentication-config exclude each other: move the setting into that file");
      if (AuthenticationConfig.read(TextFile.read(authenticationConfig), ownIssuer).anonymous().isPresent()) {
        refuseGiven("--anonymous-auth",
            "and the field anonymous in " + authenticationConfig + " exclude each other: remove one");
      }
    }
    var types = modes;
    if (isSet(authorizationConfig)) {
      for (var flags : List.of("--authorization-mode", "--authorization-webhook-")) {
        refuseGiven(flags, "and --authorization-config exclude each other: move the setting into that file");
      }
      types = AuthorizationConfig.read(TextFile.read(authorizationConfig)).stream().map(AuthorizerEntry::type).toList();
    } else if (modes.contains(AuthorizerEntry.WEBHOOK) != isSet(accessWebhook)) {
      throw new IOException("--authorization-webhook-config-file and Webhook in --authorization-mode need each other:"
          + " set both or neither");
    }
    for (var type : types) {
      AuthorizerEntry.check(type, policyFile != null);
    }
    if (policyFile != null && types.contains("ABAC")) {
      var _ = TextFile.read(policyFile);
    }
    return new SingleSignOn(
        issuer(ownIssuer), file(authenticationConfig), tokenWebhook(), file(authorizationConfig), accessWebhook());
  }

  /** Returns a warning instead of an error, because kube-apiserver starts with such flags. */
  Optional<String> warning() {
    return groupsPrefix.isEmpty() || !groupsClaim.isEmpty() ? Optional.empty()
        : Optional.of("--oidc-groups-prefix has no effect without --oidc-groups-claim: set that too, or remove it");
  }

  private Optional<JwtIssuer> issuer(String ownIssuer) throws IOException {
    if (issuerUrl.isEmpty()) {
      refuseGiven("--oidc-", "needs --oidc-issuer-url: set that too, or remove the flag");
      return Optional.empty();
    }
    var problem = IssuerAddress.problem(issuerUrl)
        .or(() -> Optional.of("must differ from --service-account-issuer").filter(_ -> issuerUrl.equals(ownIssuer)));
    if (problem.isPresent()) {
      throw new IOException("--oidc-issuer-url: " + problem.get());
    }
    if (clientId.isEmpty() || usernameClaim.isEmpty()) {
      throw new IOException("--oidc-issuer-url needs a value for --oidc-"
          + (clientId.isEmpty() ? "client-id" : "username-claim"));
    }
    for (var algorithm : algorithms) {
      var _ = oneOf("--oidc-signing-algs", algorithm, JwtIssuer.ALGORITHMS);
    }
    var prefix = usernamePrefix.isEmpty() && !usernameClaim.equals("email") ? issuerUrl + "#"
        : usernamePrefix.equals("-") ? "" : usernamePrefix;
    return Optional.of(new JwtIssuer(IssuerAddress.of(issuerUrl, isSet(caFile) ? Certificates.read(caFile) : List.of()),
        List.of(clientId), algorithms,
        ClaimMapping.ofClaims(usernameClaim, prefix, groupsClaim, groupsPrefix, requiredClaims())));
  }

  private Map<String, String> requiredClaims() throws IOException {
    var claims = new LinkedHashMap<String, String>();
    for (var pair : requiredClaims) {
      var parts = pair.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank() || claims.put(parts[0].strip(), parts[1].strip()) != null) {
        throw new IOException("--oidc-required-claim=" + pair + ": write CLAIM=VALUE, once for each claim; a value"
            + " with a comma needs --authentication-config");
      }
    }
    return claims;
  }

  private Optional<WebhookTokens.Settings> tokenWebhook() throws IOException {
    var flag = "--authentication-token-webhook-";
    if (!isSet(tokenWebhook)) {
      refuseGiven(flag, "needs " + flag + "config-file: set that too, or remove the flag");
      return Optional.empty();
    }
    return Optional.of(new WebhookTokens.Settings(HttpEndpoint.read(tokenWebhook),
        oneOf(flag + "version", tokenVersion, WebhookSettings.VERSIONS), duration(flag + "cache-ttl", tokenTtl)));
  }

  private Optional<WebhookSettings> accessWebhook() throws IOException {
    var flag = "--authorization-webhook-";
    if (!isSet(accessWebhook)) {
      refuseGiven(flag, "needs " + flag + "config-file: set that too, or remove the flag");
      return Optional.empty();
    }
    return Optional.of(new WebhookSettings(HttpEndpoint.read(accessWebhook),
        oneOf(flag + "version", accessVersion, WebhookSettings.VERSIONS), ReviewClient.TIMEOUT_MAX,
        duration(flag + "cache-authorized-ttl", authorizedTtl),
        duration(flag + "cache-unauthorized-ttl", unauthorizedTtl), false, List.of()));
  }

  private void refuseGiven(String prefix, String why) throws IOException {
    var flag = given(prefix);
    if (flag.isPresent()) {
      throw new IOException(flag.get() + " " + why);
    }
  }

  /** The first flag with the prefix that has a value on the command line. */
  private Optional<String> given(String prefix) {
    return command == null ? Optional.empty() : command.commandLine().getParseResult().matchedOptions().stream()
        .filter(option -> option.longestName().startsWith(prefix) && !option.stringValues().equals(List.of("")))
        .map(OptionSpec::longestName).findFirst();
  }

  private static String oneOf(String flag, String value, List<String> valid) throws IOException {
    if (!valid.contains(value)) {
      throw new IOException(flag + "=" + value + " is not supported; valid values: " + String.join(", ", valid));
    }
    return value;
  }

  private static Duration duration(String flag, String text) throws IOException {
    return GoDuration.tryParse(text).filter(duration -> !duration.isNegative())
        .orElseThrow(() -> new IOException(flag + "=" + text + " is not a duration: write it like 30s or 5m"));
  }

  private static Optional<Path> file(Path path) {
    return Optional.of(path).filter(SingleSignOnFlags::isSet);
  }

  private static boolean isSet(Path path) {
    return !path.equals(UNSET);
  }
}
