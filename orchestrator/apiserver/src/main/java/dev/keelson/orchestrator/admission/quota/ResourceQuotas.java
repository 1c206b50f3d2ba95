package dev.keelson.orchestrator.admission.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Permission;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.Resizing;
import dev.keelson.orchestrator.quota.DeviceLookup;
import dev.keelson.orchestrator.quota.Meter;
import dev.keelson.orchestrator.quota.Scope;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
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
  /** They come and go by themselves. */
  private static final Set<String> FREE = Set.of("events", "events.events.k8s.io");

  private final Lookup lookup;
  private final Permission permission;

  public ResourceQuotas(Lookup lookup, Permission permission) {
    this.lookup = lookup;
    this.permission = permission;
  }

  @Override
  public void check(Review review) {
    meter(review).filter(meter -> canUseMore(review, meter))
        .ifPresent(meter -> review.object().ifPresent(object -> check(review, meter, object)));
  }

  private Optional<Meter> meter(Review review) {
    var resource = review.subject().resource();
    var qualified = resource.qualified();
    boolean counted = resource.namespaced() && resource.isStored() && !FREE.contains(qualified);
    if (!counted) {
      return Optional.empty();
    }
    var devices = new DeviceLookup(this::deviceClass, claim -> servedPod(review, claim));
    return Optional.of(Meter.of(qualified, Instant.MIN, devices));
  }

  private Optional<ObjectNode> deviceClass(String name) {
    return lookup.plural("resource.k8s.io", "DeviceClass")
        .flatMap(_ -> lookup.view("resource.k8s.io", "deviceclasses", "", name));
  }

  /** The pod's status does not name a new claim yet, so only a user who may record it there is believed. */
  private Optional<ObjectNode> servedPod(Review review, JsonNode claim) {
    var namespace = review.subject().namespace();
    return DeviceLookup.owner(claim, name -> lookup.sureView("", "pods", namespace, name))
        .filter(pod -> permission.allows(review.user(), "patch", "", "pods/status", namespace, Metadata.name(pod)));
  }

  private static boolean canUseMore(Review review, Meter meter) {
    var subresource = review.subject().subresource();
    return switch (review.operation()) {
      case CREATE -> subresource.isEmpty();
      case UPDATE -> review.old()
          .flatMap(old -> review.object().filter(object -> meter.chargesUpdate(subresource, old, object))).isPresent();
      case DELETE, CONNECT -> false;
    };
  }

  private void check(Review review, Meter meter, ObjectNode object) {
    var charges = new LinkedHashMap<String, Charge>();
    for (var quota : lookup.list("", QUOTAS, review.subject().namespace())) {
      if (concerns(meter, quota, object)) {
        var charge = charge(review, meter, quota, object);
        charge.to(quota);
        charges.put(Charge.name(quota), charge);
      }
    }
    charges.values().removeIf(charge -> charge.usage().isEmpty());
    if (!review.dryRun() && !charges.isEmpty() && !isOutdated(review)) {
      charges.forEach((name, charge) -> settle(review, name, charge));
    }
  }

  /** An update of an outdated version will conflict and be repeated, and must not use up the quota for its retry. */
  private boolean isOutdated(Review review) {
    var subject = review.subject();
    return review.old().flatMap(old ->
        lookup.read(subject.resource().group(), subject.resource().plural(), subject.namespace(), subject.name())
            .filter(stored -> !Metadata.resourceVersion(stored).equals(Metadata.resourceVersion(old)))).isPresent();
  }

  private static boolean concerns(Meter meter, JsonNode quota, JsonNode object) {
    return !meter.covered(hard(quota).names()).isEmpty()
        && Scope.of(quota).stream().allMatch(scope -> meter.isWithin(scope, object));
  }

  private static Charge charge(Review review, Meter meter, JsonNode quota, ObjectNode object) {
    var covered = meter.covered(hard(quota).names());
    meter.missing(covered, object).ifPresent(missing -> {
      throw review.forbidden("failed quota: " + Charge.name(quota) + ": " + missing);
    });
    var used = Amounts.of(quota.path("status").path("used"));
    // During an upgrade, an older controller reports no usage for device classes. That must not block every pod.
    if (covered.stream().anyMatch(name -> !used.names().contains(name) && !name.contains(PodClaims.CLASS_RESOURCE))) {
      // The quota controller has not counted yet what there is.
      throw review.forbidden("status unknown for quota: " + Charge.name(quota) + ", resources: "
          + String.join(",", new TreeSet<>(covered)));
    }
    var usage = meter.usage(asRequested(review, object));
    var negative = usage.filter(entry -> entry.getValue().amount().signum() < 0);
    if (!negative.isEmpty()) {
      throw review.forbidden("quota usage is negative for resource(s): " + String.join(",", negative.names()));
    }
    return new Charge(review, more(review, meter, quota, usage).filter(entry ->
        entry.getValue().amount().signum() > 0));
  }

  /** A size that the node found infeasible is not counted, but that condition is about the previous resize. */
  private static ObjectNode asRequested(Review review, ObjectNode object) {
    if (!review.subject().is("", "pods", "resize") || !Resizing.isInfeasible(object)) {
      return object;
    }
    var pod = object.deepCopy();
    pod.withObjectProperty("status").remove("conditions");
    return pod;
  }

  /** An update is charged for what it uses beyond what was charged before. */
  private static Amounts more(Review review, Meter meter, JsonNode quota, Amounts usage) {
    if (review.operation() != Operation.UPDATE) {
      return usage;
    }
    return review.old().filter(old -> concerns(meter, quota, old)).map(meter::usage).map(usage::excess)
        .orElse(usage);
  }

  private void settle(Review review, String name, Charge charge) {
    try {
      lookup.change("", QUOTAS, review.subject().namespace(), name, charge::to);
    } catch (Refusal refusal) {
      // A quota that was deleted meanwhile limits nothing.
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }

  private static Amounts hard(JsonNode quota) {
    return Amounts.of(quota.path("status").path("hard"));
  }
}
