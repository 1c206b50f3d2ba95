package dev.keelson.orchestrator.pki;

import dev.keelson.orchestrator.types.core.v1.Node;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How a rotation reaches nodes: a server names the keys in an annotation of each Node, and the agent copies that value
 * to a second annotation once it uses those keys. The annotation holds no CA, because more users may change a Node than
 * may choose the CAs that it trusts.
 */
public enum NodeRotation {
  AUTHORITIES("keelson.dev/ca"),
  TOKENS("keelson.dev/service-account-key");

  /** GET returns the cluster's CAs in the field {@code authorities}, in PEM, the one that signs first. */
  public static final String AUTHORITIES_PATH = "/keelson/v1/authorities";

  /** The value that an agent reports if the operator manages its kubeconfig file. */
  public static final String UNMANAGED = "unmanaged";

  private static final int DIGITS = 16;

  private final String prefix;

  NodeRotation(String prefix) {
    this.prefix = prefix;
  }

  public String wantedAnnotation() {
    return prefix + "-wanted";
  }

  public String usedAnnotation() {
    return prefix + "-in-use";
  }

  /** Returns an empty string before the first rotation. */
  public String wanted(Node node) {
    return node.annotation(wantedAnnotation());
  }

  /** Returns an empty string before the first rotation. */
  public String used(Node node) {
    return node.annotation(usedAnnotation());
  }

  /** The value of the annotations for these CAs. */
  public static String id(List<X509Certificate> authorities) {
    return authorities.stream().map(each -> id(each.getPublicKey())).collect(Collectors.joining(","));
  }

  /** The value of the annotations for this key. */
  public static String id(PublicKey key) {
    return KeyFingerprints.fingerprint(key).substring(0, DIGITS);
  }
}
