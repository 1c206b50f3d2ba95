package dev.keelson.orchestrator.admission.quota;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.Resizing;
import dev.keelson.orchestrator.quota.DeviceClaimLookup;
import dev.keelson.orchestrator.quota.Meter;
import dev.keelson.orchestrator.quota.Scope;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adds the usage of a write to every quota of the namespace that applies, or rejects the write. All quotas are checked
 * before any is changed. Each is changed by compare-and-set, so concurrent writes cannot exceed it together.
 */
public final class ResourceQuotas implements Checker {
  private static final String QUOTAS = "resourcequotas";
  /** Events are not counted, because they are created and expire automatically. */
  private static final Set<String> UNCOUNTED = Set.of("events", "events.events.k8s.io");

  private final Lookup lookup;
  private final PermissionCheck permission;

  public ResourceQuotas(Lookup lookup, PermissionCheck permission) {
    this.lookup = lookup;
    this.permission = permission;
  }

  @Override
  public void check(Review review) {
    meter(review).filter(meter -> canUseMore(review, meter))
        .ifPresent(meter -> review.object().map(ApiObject::of).ifPresent(object -> check(review, meter, object)));
  }

  private Optional<Meter> meter(Review review) {
    var resource = review.subject().resource();
    var qualified = resource.qualified();
    boolean counted = resource.namespaced() && resource.isStored() && !UNCOUNTED.contains(qualified);
    if (!counted) {
      return Optional.empty();
    }
    var devices = new DeviceClaimLookup(this::deviceClass, claim -> ownerPod(review, claim));
    return Optional.of(Meter.of(qualified, Instant.MIN, devices));
  }

  private Optional<DeviceClass> deviceClass(String name) {
    return lookup.plural("resource.k8s.io", "DeviceClass")
        .flatMap(_ -> lookup.view(DeviceClass.TYPE, "", name));
  }

  /**
   * Returns the pod that owns a claim. Its status does not list a new claim yet, so the owner is only trusted if the
   * user may patch that status.
   */
  private Optional<Pod> ownerPod(Review review, ResourceClaim claim) {
    var namespace = review.subject().namespace();
    return DeviceClaimLookup.owner(claim, name -> lookup.viewOrRead(Pod.TYPE, namespace, name))
        .filter(pod -> permission.allows(review.user(), "patch", "", "pods/status", namespace, pod.name()));
  }

  private static boolean canUseMore(Review review, Meter meter) {
    var subresource = review.subject().subresource();
    return switch (review.operation()) {
      case CREATE -> subresource.isEmpty();
      case UPDATE -> review.old().flatMap(old -> review.object()
          .filter(object -> meter.chargesUpdate(subresource, ApiObject.of(old), ApiObject.of(object)))).isPresent();
      case DELETE, CONNECT -> false;
    };
  }

  private void check(Review review, Meter meter, ApiObject object) {
    var charges = new LinkedHashMap<String, Charge>();
    for (var quota : lookup.list(ResourceQuota.TYPE, review.subject().namespace())) {
      if (applies(meter, quota, object)) {
        var charge = charge(review, meter, quota, object);
        charge.applyTo(quota);
        charges.put(quota.name(), charge);
      }
    }
    charges.values().removeIf(charge -> charge.usage().isEmpty());
    if (!review.dryRun() && !charges.isEmpty() && !isOutdated(review)) {
      charges.forEach((name, charge) -> storeCharge(review, name, charge));
    }
  }

  /** An update of an outdated version will conflict and be repeated, and must not use up the quota for its retry. */
  private boolean isOutdated(Review review) {
    var subject = review.subject();
    return review.old().map(ApiObject::of).flatMap(old ->
        lookup.read(subject.resource().group(), subject.resource().plural(), subject.namespace(), subject.name())
            .map(stored -> ApiObject.of(stored).metadata().resourceVersion())
            .filter(stored -> !stored.equals(old.metadata().resourceVersion()))).isPresent();
  }

  private static boolean applies(Meter meter, ResourceQuota quota, ApiObject object) {
    return !meter.covered(hard(quota).names()).isEmpty()
        && Scope.of(quota).stream().allMatch(scope -> meter.matchesScope(scope, object));
  }

  private static Charge charge(Review review, Meter meter, ResourceQuota quota, ApiObject object) {
    var covered = meter.covered(hard(quota).names());
    meter.constraintError(covered, object).ifPresent(missing -> {
      throw review.forbidden("failed quota: " + quota.name() + ": " + missing);
    });
    var used = Amounts.of(quota.status().used());
    // During an upgrade, an older controller reports no usage for device classes. That must not block every pod.
    if (covered.stream().anyMatch(name -> !used.names().contains(name) && !name.contains(PodClaims.CLASS_RESOURCE))) {
      // The quota controller has not computed the usage yet.
      throw review.forbidden("status unknown for quota: " + quota.name() + ", resources: "
          + String.join(",", new TreeSet<>(covered)));
    }
    var usage = meter.usage(asRequested(review, object));
    var negative = usage.filter(entry -> entry.getValue().amount().signum() < 0);
    if (!negative.isEmpty()) {
      throw review.forbidden("quota usage is negative for resource(s): " + String.join(",", negative.names()));
    }
    return new Charge(review, increase(review, meter, quota, usage).filter(entry ->
        entry.getValue().amount().signum() > 0));
  }

  /** Drops an Infeasible condition of the previous resize, which would exclude the new size from the usage. */
  private static ApiObject asRequested(Review review, ApiObject object) {
    if (!review.subject().is(Pod.TYPE, "resize") || !Resizing.isInfeasible(Pod.of(object.json()))) {
      return object;
    }
    var pod = Pod.of(object.json()).copy();
    pod.editStatus().removeConditions();
    return pod;
  }

  /** An update is charged for what it uses beyond what was charged before. */
  private static Amounts increase(Review review, Meter meter, ResourceQuota quota, Amounts usage) {
    if (review.operation() != Operation.UPDATE) {
      return usage;
    }
    return review.old().map(ApiObject::of).filter(old -> applies(meter, quota, old)).map(meter::usage)
        .map(usage::excess).orElse(usage);
  }

  private void storeCharge(Review review, String name, Charge charge) {
    try {
      lookup.updateStatus("", QUOTAS, review.subject().namespace(), name,
          quota -> charge.applyTo(ResourceQuota.of(quota)).tree());
    } catch (Refusal refusal) {
      // A quota that was deleted meanwhile limits nothing.
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }

  private static Amounts hard(ResourceQuota quota) {
    return Amounts.of(quota.status().hard());
  }
}
