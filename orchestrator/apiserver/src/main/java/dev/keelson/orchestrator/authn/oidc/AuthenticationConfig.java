package dev.keelson.orchestrator.authn.oidc;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.config.ConfigNode;
import dev.keelson.orchestrator.pki.Certificates;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The file of {@code --authentication-config}. */
public record AuthenticationConfig(List<JwtIssuer> issuers, Optional<Anonymous> anonymous) {
  private static final int ISSUERS_MAX = 64;

  /** The paths on which anonymous requests are allowed; an empty set means all. */
  public record Anonymous(boolean isEnabled, Set<String> paths) {
    public boolean allows(String path) {
      return isEnabled && (paths.isEmpty() || paths.contains(path));
    }
  }

  /** Parses and validates a file. {@code ownIssuer} is the issuer of service account tokens. */
  public static AuthenticationConfig read(TextFile file, String ownIssuer) throws IOException {
    return ConfigNode.read(file, "AuthenticationConfiguration", List.of("v1", "v1beta1", "v1alpha1"), root -> {
      var entries = root.fields("apiVersion", "kind", "jwt", "anonymous").get("jwt").items(ISSUERS_MAX);
      var issuers = entries.stream().map(entry -> issuer(entry, ownIssuer)).toList();
      ConfigNode.requireDistinct(entries.stream().map(entry -> entry.get("issuer").get("url")));
      ConfigNode.requireDistinct(entries.stream().map(entry -> entry.get("issuer").get("discoveryURL")));
      return new AuthenticationConfig(issuers,
          Optional.of(root.get("anonymous")).filter(ConfigNode::isPresent).map(AuthenticationConfig::anonymous));
    });
  }

  private static Anonymous anonymous(ConfigNode node) {
    boolean isEnabled = node.fields("enabled", "conditions").get("enabled").flag(false);
    var paths = node.get("conditions").items().stream().map(each -> each.fields("path").get("path").requiredText())
        .collect(Collectors.toUnmodifiableSet());
    if (!isEnabled && !paths.isEmpty()) {
      throw node.get("conditions").forbidden("conditions need \"enabled: true\"");
    }
    return new Anonymous(isEnabled, paths);
  }

  private static JwtIssuer issuer(ConfigNode jwt, String ownIssuer) {
    var issuer = jwt.fields("issuer", "claimValidationRules", "claimMappings", "userValidationRules").get("issuer")
        .fields("url", "discoveryURL", "certificateAuthority", "audiences", "audienceMatchPolicy");
    var url = url(issuer.get("url"));
    if (url.equals(ownIssuer)) {
      throw issuer.get("url").invalid("must differ from --service-account-issuer");
    }
    var address = IssuerAddress.of(url, authorities(issuer.get("certificateAuthority")));
    var discovery = issuer.get("discoveryURL");
    if (!discovery.text().isEmpty()) {
      if (url(discovery).replaceFirst("/+$", "").equals(url.replaceFirst("/+$", ""))) {
        throw discovery.invalid("must differ from url; give the whole URL of the discovery document");
      }
      address = new IssuerAddress(url, discovery.text(), address.authorities());
    }
    return new JwtIssuer(address, audiences(issuer), JwtIssuer.ALGORITHMS, ClaimMappingReader.read(jwt));
  }

  private static String url(ConfigNode node) {
    IssuerAddress.problem(node.requiredText()).ifPresent(problem -> {
      throw node.forbidden(problem);
    });
    return node.text();
  }

  private static List<X509Certificate> authorities(ConfigNode node) {
    try {
      return node.text().isEmpty() ? List.of() : Certificates.parse(node.text(), "the value");
    } catch (IOException invalid) {
      throw node.forbidden("must be PEM certificates, not a path or base64 (" + invalid.getMessage() + ")");
    }
  }

  private static List<String> audiences(ConfigNode issuer) {
    var audiences = issuer.get("audiences").items();
    if (audiences.isEmpty()) {
      throw issuer.get("audiences").required("list at least one, usually the client ID");
    }
    ConfigNode.requireDistinct(audiences.stream());
    var policy = issuer.get("audienceMatchPolicy");
    if (audiences.size() > 1 || !policy.text().isEmpty()) {
      var _ = policy.oneOf(List.of("MatchAny"));
    }
    return audiences.stream().map(ConfigNode::requiredText).toList();
  }
}
