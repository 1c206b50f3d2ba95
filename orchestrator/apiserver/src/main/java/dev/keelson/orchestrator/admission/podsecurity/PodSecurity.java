package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rejects pods that violate the namespace's enforce level. Warns of pods and templates that violate its warn level. */
public final class PodSecurity implements Checker {
  /** The subresources that cannot change a pod's privileges. */
  private static final Set<String> IGNORED_SUBRESOURCES =
      Set.of("exec", "attach", "binding", "eviction", "log", "portforward", "proxy", "status");

  private final Lookup lookup;
  private final Rules rules;
  private final NamespaceLabels labels;

  public PodSecurity(Lookup lookup, Release release) {
    this.lookup = lookup;
    this.rules = new Rules(release);
    this.labels = new NamespaceLabels(lookup, rules);
  }

  @Override
  public void check(Review review) {
    if (review.operation() == Operation.DELETE) {
      return;
    }
    var subject = review.subject();
    var qualified = subject.resource().qualified();
    if (qualified.equals("pods") && !IGNORED_SUBRESOURCES.contains(subject.subresource())) {
      review.object(Pod.TYPE).filter(pod -> needsCheck(review, pod)).ifPresent(pod -> checkPod(review, pod));
    } else if (subject.is(Namespace.TYPE)) {
      labels.check(review);
    } else if (subject.subresource().isEmpty()) {
      review.object().flatMap(object -> Templates.of(qualified, object))
          .ifPresent(template -> {
            var policy = policy(review);
            audit(policy, template);
            warn(review, policy, template);
          });
    }
  }

  private void checkPod(Review review, Pod pod) {
    var policy = policy(review);
    if (AuditContext.current().records(AuditLevel.METADATA)) {
      AuditContext.current().annotate(Policy.PREFIX + "enforce-policy", policy.enforce().toString());
      audit(policy, PodView.of(pod));
    }
    if (policy.allowsAll()) {
      return;
    }
    var view = PodView.of(pod);
    var findings = rules.find(policy.enforce(), view);
    if (!findings.isEmpty()) {
      throw review.forbidden("violates PodSecurity \"" + policy.enforce() + "\": " + Finding.text(findings));
    }
    warn(review, policy, view);
  }

  private void warn(Review review, Policy policy, PodView pod) {
    violations(policy.warn(), pod).ifPresent(review.warnings());
  }

  private void audit(Policy policy, PodView pod) {
    var audit = AuditContext.current();
    if (audit.records(AuditLevel.METADATA)) {
      violations(policy.audit(), pod).ifPresent(text -> audit.annotate(Policy.PREFIX + "audit-violations", text));
    }
  }

  private Optional<String> violations(LevelVersion standard, PodView pod) {
    var findings = rules.find(standard, pod);
    return findings.isEmpty()
        ? Optional.empty() : Optional.of("would violate PodSecurity \"" + standard + "\": " + Finding.text(findings));
  }

  private Policy policy(Review review) {
    var namespace = review.subject().namespace();
    return Policy.of(lookup.viewOrRead(Namespace.TYPE, "", namespace).orElseThrow(() ->
        Refusals.internal("failed to lookup namespace \"" + namespace + "\"")));
  }

  /** Whether the pod needs a check. An update does only if it changes an image or adds a container. */
  private static boolean needsCheck(Review review, Pod pod) {
    return review.operation() != Operation.UPDATE
        || review.old(Pod.TYPE).filter(old -> images(pod.spec()).equals(images(old.spec()))).isEmpty();
  }

  private static Map<String, String> images(PodSpec spec) {
    var images = new HashMap<String, String>();
    Containers.all(spec).forEach(each -> images.put(each.name(), each.image()));
    return images;
  }
}
