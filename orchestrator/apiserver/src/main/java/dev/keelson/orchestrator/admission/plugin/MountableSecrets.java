package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.LocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Enforces the annotation by which a service account restricts its pods to the secrets that it lists. */
final class MountableSecrets {
  private static final String ENFORCED = "kubernetes.io/enforce-mountable-secrets";
  /** The spellings of true in Go's strconv.ParseBool. */
  private static final Set<String> TRUE_SPELLINGS = Set.of("1", "t", "T", "true", "TRUE", "True");

  private final Review review;
  private final ServiceAccount account;
  private final Set<String> secrets;

  private MountableSecrets(Review review, ServiceAccount account) {
    this.review = review;
    this.account = account;
    this.secrets = account.secrets().stream().map(ObjectReference::name).collect(Collectors.toSet());
  }

  private static boolean isEnforced(ServiceAccount account) {
    return TRUE_SPELLINGS.contains(account.annotation(ENFORCED));
  }

  static void check(Review review, ServiceAccount account, PodSpec spec) {
    if (isEnforced(account)) {
      var mountable = new MountableSecrets(review, account);
      mountable.volumes(spec.volumes());
      mountable.containers("init container", spec.initContainers());
      mountable.containers("container", spec.containers());
      mountable.checkPullSecrets(spec.imagePullSecrets());
    }
  }

  static void checkEphemeral(Review review, ServiceAccount account, PodSpec spec) {
    if (isEnforced(account)) {
      new MountableSecrets(review, account).containers("ephemeral container",
          spec.ephemeralContainers().stream().map(each -> Container.of(each.json())).toList());
    }
  }

  private void volumes(List<Volume> volumes) {
    for (var volume : volumes) {
      if (volume.hasSecret()) {
        require(volume.secret().secretName(), "volume with");
      }
    }
  }

  private void containers(String containerKind, List<Container> containers) {
    for (var container : containers) {
      var description = containerKind + " " + container.name();
      for (var variable : container.env()) {
        var key = variable.valueFrom().secretKeyRef();
        if (key.isPresent()) {
          require(key.name(), description + " with envVar " + variable.name() + " referencing");
        }
      }
      for (var source : container.envFrom()) {
        if (source.secretRef().isPresent()) {
          require(source.secretRef().name(), description + " with envFrom referencing");
        }
      }
    }
  }

  private void require(String secret, String user) {
    if (!secrets.contains(secret)) {
      throw refused(user + " secret.secretName=\"" + secret + "\"", "secret");
    }
  }

  private void checkPullSecrets(List<LocalObjectReference> references) {
    var allowed = account.imagePullSecrets().stream().map(LocalObjectReference::name).collect(Collectors.toSet());
    for (int i = 0; i < references.size(); i++) {
      var secret = references.get(i).name();
      if (!allowed.contains(secret)) {
        throw refused("imagePullSecrets[" + i + "].name=\"" + secret + "\"", "imagePullSecret");
      }
    }
  }

  private Refusal refused(String what, String kind) {
    return review.forbidden(what + " is not allowed because service account " + account.name()
        + " does not reference that " + kind);
  }
}
