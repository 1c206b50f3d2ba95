package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.StatusJson;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.subresource.PodEviction;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.DeleteOptions;
import dev.keelson.orchestrator.types.policy.v1.Eviction;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.verb.DeleteRequest;
import dev.keelson.orchestrator.verb.Deletion;
import dev.keelson.orchestrator.verb.Write;
import dev.keelson.orchestrator.view.View;
import java.time.InstantSource;
import java.util.List;

/** Handles POST to a pod's eviction: a deletion that disruption budgets may reject. */
final class EvictionEndpoint implements Endpoint {
  private static final String GROUP = "policy";
  private static final String BUDGETS = "poddisruptionbudgets";
  /** The attempts after conflicts, as in kube-apiserver. A pod changes several times while it starts. */
  private static final int TRIES_MAX = 20;

  private final BodyReader bodies;
  private final Target target;
  private final Deletion deletion;
  private final SubresourceAdmission admission;
  private final Lookup lookup;
  private final InstantSource clock;

  /** @param deletion skips admission, which has already checked the eviction */
  EvictionEndpoint(BodyReader bodies, StructShape shape, Deletion deletion, SubresourceAdmission admission,
      Lookup lookup, InstantSource clock) {
    this.bodies = bodies;
    this.target = new Target("policy/v1", "Eviction", shape);
    this.deletion = deletion;
    this.admission = admission;
    this.lookup = lookup;
    this.clock = clock;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var options = WriteRequests.options(call, "CreateOptions");
    var eviction = bodies.read(call, target, options.validation());
    WriteRequests.checkPod(call, served, eviction, "Eviction");
    admission.create(call, served, call.target().name(), eviction, options);
    var given = Eviction.of(eviction).deleteOptions();
    if (call.release().atLeast(Release.V1_33)) {
      checkOptions(call, given, options.dryRun());
    }
    boolean dry = options.dryRun() || !given.dryRun().isEmpty();
    // Unlike a deletion, an eviction treats an empty resourceVersion as no precondition, except in a dry run.
    var preconditions = given.preconditions();
    if (preconditions.isPresent() && !dry && preconditions.resourceVersion().orElse("").isEmpty()) {
      preconditions.removeResourceVersion();
    }
    var deleteOptions = DeleteRequest.of(given.toOptional().map(View::json), call.query(), call.release());
    evict(WriteRequests.write(call, served, dry, deleteOptions.given(), ""), served, deleteOptions, dry);
    call.reply(201, StatusJson.created());
  }

  private static void checkOptions(ApiCall call, DeleteOptions options, boolean dryRequest) {
    if (options.ignoreStoreReadErrorWithClusterBreakingPotential().orElse(false)) {
      throw Refusals.invalid(GROUP, "Eviction", call.target().name(), List.of(FieldError.invalid(
          "deleteOptions.ignoreStoreReadErrorWithClusterBreakingPotential", BooleanNode.TRUE,
          "can not be set for pod eviction, try after removing the option")));
    }
    var dry = options.dryRun();
    if (dryRequest && !dry.isEmpty() && !dry.equals(List.of("All"))) {
      throw Refusals.badRequest(
          "Non-matching dry-run options in request and content: [All] and [" + String.join(" ", dry) + "]");
    }
  }

  /** Deletes the pod. If its state exempts it from budgets, the deletion requires that it has not changed since. */
  private void evict(Write write, ServedVersion served, DeleteRequest options, boolean dry) {
    for (int tried = 1; ; tried++) {
      var pod = Pod.of(served.find(write.subject().namespace(), write.subject().name()));
      boolean exempt = exemptOrCharge(pod, dry);
      try {
        var _ = deletion.delete(
            write, served.objects(), exempt ? options.ifVersion(pod.metadata().resourceVersion()) : options,
            evicted -> PodEviction.markDisruptionTarget(Pod.of(evicted), clock.instant()));
        return;
      } catch (Refusal refusal) {
        boolean ownPrecondition = exempt && options.resourceVersion().isEmpty();
        if (!ownPrecondition || refusal.reason() != Reason.CONFLICT || tried == TRIES_MAX) {
          throw refusal;
        }
      }
    }
  }

  /** Returns true if the pod's state exempts it from disruption budgets; otherwise charges its budget, if any. */
  private boolean exemptOrCharge(Pod pod, boolean dry) {
    if (PodEviction.canIgnoreBudgets(pod)) {
      return true;
    }
    var budget = PodEviction.budget(pod, lookup.list(PodDisruptionBudget.TYPE, pod.namespace()));
    if (budget.isPresent() && PodEviction.canEvictUnhealthy(pod, budget.get())) {
      return true;
    }
    budget.ifPresent(protecting -> charge(pod, protecting, dry));
    return false;
  }

  private void charge(Pod pod, PodDisruptionBudget budget, boolean dry) {
    var now = clock.instant();
    if (dry) {
      PodEviction.deductDisruption(budget, pod.name(), now);
    } else {
      lookup.updateStatus(GROUP, BUDGETS, pod.namespace(), budget.name(),
          current -> PodEviction.deductDisruption(PodDisruptionBudget.of(current), pod.name(), now).tree());
    }
  }
}
