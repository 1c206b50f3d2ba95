package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.LocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.value.Names;
import java.time.Duration;
import java.util.Optional;

/** Checks that the service account of a pod exists, and mounts its token. */
final class ServiceAccounts implements Mutator, Checker {
  private static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String DEFAULT = "default";

  /** A pod's creation waits up to 1.3 s for the default account of a new namespace, as in Kubernetes. */
  private static final Wait FOR_ACCOUNT =
      Wait.forAttempts(8).backingOff(new Backoff(Duration.ofMillis(10), Duration.ofSeconds(1)));

  private final Lookup lookup;
  private final TokenVolume volume;

  ServiceAccounts(Lookup lookup, TokenVolume volume) {
    this.lookup = lookup;
    this.volume = volume;
  }

  @Override
  public void mutate(Review review) {
    if (review.creates(Pod.TYPE)) {
      review.object(Pod.TYPE).ifPresent(pod -> admit(review, pod));
    }
  }

  /** Runs after all plugins that change pods, because they may add secrets. A mirror pod has no service account. */
  @Override
  public void check(Review review) {
    boolean isCreate = review.creates(Pod.TYPE);
    if (!isCreate && !review.subject().is(Pod.TYPE, "ephemeralcontainers")) {
      return;
    }
    var spec = review.object(Pod.TYPE).orElseThrow().spec();
    if (isCreate && review.object(Pod.TYPE).orElseThrow().metadata().annotations().containsKey(MIRROR)) {
      checkMirror(review, spec);
      return;
    }
    var name = spec.serviceAccountName();
    if (name.isEmpty()) {
      if (isCreate) {
        throw review.forbidden("no service account specified: a mutating webhook or policy has removed it");
      }
      return;
    }
    var account = account(review, name);
    if (isCreate) {
      MountableSecrets.check(review, account, spec);
    } else {
      MountableSecrets.checkEphemeral(review, account, spec);
    }
  }

  private void admit(Review review, Pod pod) {
    var spec = pod.editSpec();
    if (pod.metadata().annotations().containsKey(MIRROR)) {
      // The node created the pod from a file, and would treat any change as an error.
      checkMirror(review, spec);
      return;
    }
    var name = spec.serviceAccountName();
    var account = account(review, name.isEmpty() ? DEFAULT : name);
    spec.setServiceAccountName(account.name()).setServiceAccount(account.name());
    if (shouldAutomount(account, spec)) {
      volume.mount(spec);
    }
    if (spec.imagePullSecrets().isEmpty() && !account.imagePullSecrets().isEmpty()) {
      spec.setImagePullSecrets(account.imagePullSecrets().stream().map(LocalObjectReference::copy).toList());
    }
  }

  private static void checkMirror(Review review, PodSpec spec) {
    if (!spec.serviceAccountName().isEmpty()) {
      throw review.forbidden("a mirror pod may not reference service accounts");
    }
    if (PodReferences.first(spec).equals(Optional.of("secrets"))) {
      throw review.forbidden("a mirror pod may not reference secrets");
    }
    for (var volume : spec.volumes()) {
      for (var source : volume.projected().sources()) {
        if (source.hasServiceAccountToken()) {
          throw review.forbidden("a mirror pod may not use ServiceAccountToken volume projections");
        }
      }
    }
  }

  private ServiceAccount account(Review review, String name) {
    var namespace = review.subject().namespace();
    var account = lookup.viewOrRead(ServiceAccount.TYPE, namespace, name);
    try {
      var attempts = FOR_ACCOUNT.start();
      while (account.isEmpty() && name.equals(DEFAULT) && attempts.awaitNext()) {
        account = lookup.read(ServiceAccount.TYPE, namespace, name);
      }
      return account.orElseThrow(() -> missing(review, namespace, name));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw missing(review, namespace, name);
    }
  }

  private static Refusal missing(Review review, String namespace, String name) {
    var problems = Names.pathSegmentErrors(name);
    return review.forbidden("error looking up service account " + namespace + "/" + name + ": " + (problems.isEmpty()
        ? "serviceaccount \"" + name + "\" not found" : "invalid resource name \"" + name + "\": " + problems));
  }

  /** The pod's setting overrides the service account's. */
  private static boolean shouldAutomount(ServiceAccount account, PodSpec spec) {
    return spec.automountServiceAccountToken().or(account::automountServiceAccountToken).orElse(true);
  }
}
