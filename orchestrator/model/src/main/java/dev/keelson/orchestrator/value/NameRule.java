package dev.keelson.orchestrator.value;

import java.util.List;

/** The rules for the names of objects; each kind uses one. */
public enum NameRule {
  SUBDOMAIN,
  LABEL,
  /** DNS-1035: services. */
  OLD_LABEL,
  PATH_SEGMENT,
  /** For roles and bindings: a path segment. {@code generateName} is validated as a whole name, not as a prefix. */
  RBAC,
  /** An IP address in canonical form. */
  ADDRESS,

  /** An IP address in canonical form, with the messages of Kubernetes 1.33. */
  STRICT_ADDRESS;

  public List<String> problems(String name) {
    return switch (this) {
      case SUBDOMAIN -> Names.subdomainErrors(name);
      case LABEL -> Names.labelErrors(name);
      case OLD_LABEL -> Names.dns1035LabelErrors(name);
      case PATH_SEGMENT, RBAC -> Names.pathSegmentErrors(name);
      case ADDRESS -> IpSyntax.canonicalErrors(name);
      case STRICT_ADDRESS ->
          IpSyntax.parse(name).isPresent() ? IpForms.nonCanonicalAddress(name) : IpSyntax.addressErrors(name);
    };
  }

  /** Checks a {@code generateName}, which may end with a dash because a suffix follows. */
  public List<String> prefixProblems(String prefix) {
    return this == PATH_SEGMENT ? Names.pathPrefixErrors(prefix) : problems(maskTrailingDash(prefix));
  }

  /** Like Kubernetes, this also drops the character before the dash. */
  private static String maskTrailingDash(String prefix) {
    return prefix.length() > 1 && prefix.endsWith("-") ? prefix.substring(0, prefix.length() - 2) + "a" : prefix;
  }
}
