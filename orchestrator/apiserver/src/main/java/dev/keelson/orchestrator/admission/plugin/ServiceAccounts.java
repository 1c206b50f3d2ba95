package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Names;
import java.time.Duration;
import java.util.Optional;

/** Checks that the service account of a pod exists, and mounts its token. */
final class ServiceAccounts implements Mutator, Checker {
  private static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String DEFAULT = "default";

  /**
   * A new namespace gets its default account a moment after its creation. Like Kubernetes, a request for a pod waits
   * for that: the delay doubles each time, 1.3 s in total.
   */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

  private static final int PAUSES = 7;

  private final Lookup lookup;
  private final TokenVolume volume;

  ServiceAccounts(Lookup lookup, TokenVolume volume) {
    this.lookup = lookup;
    this.volume = volume;
  }

  @Override
  public void mutate(Review review) {
    if (review.subject().is("", "pods") && review.operation() == Operation.CREATE) {
      review.object().ifPresent(pod -> admit(review, pod));
    }
  }

  /** Runs after all plugins that change pods, because they may add secrets. A mirror pod has no service account. */
  @Override
  public void check(Review review) {
    boolean begins = review.subject().is("", "pods") && review.operation() == Operation.CREATE;
    if (!begins && !review.subject().is("", "pods", "ephemeralcontainers")) {
      return;
    }
    var spec = review.object().map(pod -> pod.path("spec")).orElseThrow();
    if (begins && review.object().orElseThrow().at("/metadata/annotations").has(MIRROR)) {
      checkMirror(review, spec);
      return;
    }
    var name = spec.path("serviceAccountName").asText("");
    if (name.isEmpty()) {
      if (begins) {
        throw review.forbidden("no service account specified: a mutating webhook or policy has removed it");
      }
      return;
    }
    var account = account(review, name);
    if (begins) {
      MountableSecrets.check(review, account, spec);
    } else {
      MountableSecrets.checkEphemeral(review, account, spec);
    }
  }

  private void admit(Review review, ObjectNode pod) {
    var spec = pod.withObjectProperty("spec");
    if (pod.path("metadata").path("annotations").has(MIRROR)) {
      // The node made it from a file, and would see any change as a mistake.
      checkMirror(review, spec);
      return;
    }
    var name = spec.path("serviceAccountName").asText("");
    var account = account(review, name.isEmpty() ? DEFAULT : name);
    var chosen = account.path("metadata").path("name").asText(DEFAULT);
    spec.put("serviceAccountName", chosen).put("serviceAccount", chosen);
    if (mounts(account, spec)) {
      volume.mount(spec);
    }
    if (spec.path("imagePullSecrets").isEmpty() && !account.path("imagePullSecrets").isEmpty()) {
      spec.set("imagePullSecrets", account.path("imagePullSecrets").deepCopy());
    }
  }

  private static void checkMirror(Review review, JsonNode spec) {
    if (!spec.path("serviceAccountName").asText("").isEmpty()) {
      throw review.forbidden("a mirror pod may not reference service accounts");
    }
    if (PodReferences.first(spec).equals(Optional.of("secrets"))) {
      throw review.forbidden("a mirror pod may not reference secrets");
    }
    for (var volume : spec.path("volumes")) {
      for (var source : volume.path("projected").path("sources")) {
        if (source.has("serviceAccountToken")) {
          throw review.forbidden("a mirror pod may not use ServiceAccountToken volume projections");
        }
      }
    }
  }

  private ObjectNode account(Review review, String name) {
    var namespace = review.subject().namespace();
    var account = lookup.sureView("", "serviceaccounts", namespace, name);
    int pauses = name.equals(DEFAULT) ? PAUSES : 0;
    for (int i = 0; i < pauses && account.isEmpty() && pause(FIRST_PAUSE.multipliedBy(1L << i)); i++) {
      account = lookup.read("", "serviceaccounts", namespace, name);
    }
    return account.orElseThrow(() -> missing(review, namespace, name));
  }

  private static boolean pause(Duration duration) {
    try {
      Thread.sleep(duration);
      return true;
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static Refusal missing(Review review, String namespace, String name) {
    var problems = Names.pathSegment(name);
    return review.forbidden("error looking up service account " + namespace + "/" + name + ": " + (problems.isEmpty()
        ? "serviceaccount \"" + name + "\" not found" : "invalid resource name \"" + name + "\": " + problems));
  }

  /** The pod has the last word. */
  private static boolean mounts(JsonNode account, JsonNode spec) {
    var field = "automountServiceAccountToken";
    return spec.hasNonNull(field) ? spec.path(field).asBoolean() : account.path(field).asBoolean(true);
  }
}
