package dev.keelson.orchestrator.pki;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The content of a certificate to be issued.
 *
 * @param organizations groups, for Kubernetes
 * @param others further alternative names as they were requested: mail addresses and URIs
 * @param uid the user's UID, for Kubernetes; may be empty
 */
public record CertificateSpec(
    String commonName, List<String> organizations, ServingNames names, OtherNames others, Set<Usage> usages,
    Duration lifetime, String uid) {
  private static final ServingNames NO_NAMES = new ServingNames(List.of(), List.of());

  /** Alternative names other than host names and addresses. */
  public record OtherNames(List<String> mails, List<String> uris) {
    static final OtherNames NONE = new OtherNames(List.of(), List.of());

    public OtherNames {
      mails = List.copyOf(mails);
      uris = List.copyOf(uris);
    }
  }

  public CertificateSpec {
    organizations = List.copyOf(organizations);
    usages = Set.copyOf(usages);
  }

  static CertificateSpec server(String commonName, ServingNames names) {
    return new CertificateSpec(commonName, List.of(), names, OtherNames.NONE,
        Set.of(Usage.DIGITAL_SIGNATURE, Usage.KEY_ENCIPHERMENT, Usage.SERVER_AUTH), PkiLimits.LIFETIME, "");
  }

  /** Returns the form for a store member, which is both server and client to its peers. */
  static CertificateSpec peer(String commonName, ServingNames names) {
    return new CertificateSpec(commonName, List.of(), names, OtherNames.NONE,
        Set.of(Usage.DIGITAL_SIGNATURE, Usage.KEY_ENCIPHERMENT, Usage.SERVER_AUTH, Usage.CLIENT_AUTH),
        PkiLimits.LIFETIME, "");
  }

  public static CertificateSpec client(String user, List<String> groups, Duration lifetime) {
    return new CertificateSpec(user, groups, NO_NAMES, OtherNames.NONE,
        Set.of(Usage.DIGITAL_SIGNATURE, Usage.KEY_ENCIPHERMENT, Usage.CLIENT_AUTH), lifetime, "");
  }
}
