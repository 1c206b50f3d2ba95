package dev.keelson.orchestrator.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The cluster's own signers ({@code spec.signerName}), and which certificates each may sign. */
public enum Signer {
  KUBE_APISERVER_CLIENT("kubernetes.io/kube-apiserver-client"),
  KUBE_APISERVER_CLIENT_KUBELET("kubernetes.io/kube-apiserver-client-kubelet"),
  KUBELET_SERVING("kubernetes.io/kubelet-serving");

  private static final Set<Usage> KEY_USAGES = EnumSet.of(Usage.DIGITAL_SIGNATURE, Usage.KEY_ENCIPHERMENT);

  private final String text;

  Signer(String text) {
    this.text = text;
  }

  /** Returns empty for an external signer. */
  public static Optional<Signer> of(String name) {
    return Arrays.stream(values()).filter(signer -> signer.text.equals(name)).findFirst();
  }

  /** Why this signer cannot sign a request, with the message of Kubernetes' helpers; empty if it can. */
  public Optional<String> rejectionReason(SigningRequest request, Set<Usage> usages) {
    return switch (this) {
      case KUBE_APISERVER_CLIENT -> usages(usages, Usage.CLIENT_AUTH);
      case KUBE_APISERVER_CLIENT_KUBELET -> first(List.of(
          unless(request.organizations().equals(List.of("system:nodes")), "subject organization is not system:nodes"),
          unless(request.names().hosts().isEmpty(), "DNS subjectAltNames are not allowed"),
          unless(request.others().mails().isEmpty(), "Email subjectAltNames are not allowed"),
          unless(request.names().addresses().isEmpty(), "IP subjectAltNames are not allowed"),
          unless(request.others().uris().isEmpty(), "URI subjectAltNames are not allowed"),
          nodeName(request),
          usages(usages, Usage.CLIENT_AUTH)));
      case KUBELET_SERVING -> first(List.of(
          unless(request.organizations().equals(List.of("system:nodes")), "subject organization is not system:nodes"),
          unless(!request.names().hosts().isEmpty() || !request.names().addresses().isEmpty(),
              "DNS or IP subjectAltName is required"),
          unless(request.others().mails().isEmpty(), "Email subjectAltNames are not allowed"),
          unless(request.others().uris().isEmpty(), "URI subjectAltNames are not allowed"),
          nodeName(request),
          usages(usages, Usage.SERVER_AUTH)));
    };
  }

  /**
   * Signs a request that is approved and has no {@link #rejectionReason}.
   *
   * @param lifetime at most the signer's maximum; the certificate never outlives the CA
   * @param uid the user's UID; may be empty
   */
  public static X509Certificate sign(
      Issuer issuer, Identity authority, SigningRequest request, Set<Usage> usages, Duration lifetime, String uid) {
    return issuer.sign(authority,
        new CertificateSpec(
            request.commonName(), request.organizations(), request.names(), request.others(), usages, lifetime, uid),
        request.key());
  }

  private static Optional<String> nodeName(SigningRequest request) {
    return unless(request.commonName().startsWith("system:node:"),
        "subject common name does not begin with system:node:");
  }

  /** Requires the purpose, and allows only digital signature and key encipherment in addition. */
  private static Optional<String> usages(Set<Usage> usages, Usage purpose) {
    boolean fit = usages.contains(purpose)
        && usages.stream().allMatch(usage -> usage == purpose || KEY_USAGES.contains(usage));
    return unless(fit, "usages did not match [digital signature, key encipherment, " + purpose.text() + "]");
  }

  private static Optional<String> unless(boolean valid, String message) {
    return valid ? Optional.empty() : Optional.of(message);
  }

  private static Optional<String> first(List<Optional<String>> reasons) {
    return reasons.stream().flatMap(Optional::stream).findFirst();
  }
}
