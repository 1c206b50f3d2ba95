package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.admission.Review;
import java.util.Set;

/**
 * Identifies the writes that bypass webhooks and policies, so that a broken webhook or policy cannot prevent its own
 * repair or stop the cluster. Kubernetes exempts the same configurations, but no leases.
 */
public final class ExemptWrites {
  private static final String CONFIGURATIONS = "admissionregistration.k8s.io";
  private static final String LEASES = "leases.coordination.k8s.io";
  private static final Set<String> SYSTEM_NAMESPACES = Set.of("kube-node-lease", "kube-system");

  private ExemptWrites() {}

  /** Whether the write is to a webhook configuration, a policy, a binding, or the lease of a node or leader. */
  public static boolean fromWebhooks(Review review) {
    var resource = review.subject().resource();
    return resource.group().equals(CONFIGURATIONS)
        || (resource.qualified().equals(LEASES) && SYSTEM_NAMESPACES.contains(review.subject().namespace()));
  }

  /** Like {@link #fromWebhooks}, except that policies do apply to webhook configurations. */
  public static boolean fromPolicies(Review review) {
    return fromWebhooks(review) && !review.subject().resource().kind().endsWith("WebhookConfiguration");
  }
}
