package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.device.DeviceIds;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.resource.v1.AllocatedDeviceStatus;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequestAllocationResult;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimStatus;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the additional permissions for a ResourceClaim's admin access, allocation and device status. As in Kubernetes,
 * this cannot be disabled, and a refusal has the form of a validation error.
 */
public final class DeviceAccess implements Checker {
  private static final String GROUP = "resource.k8s.io";
  private static final String CLAIMS = "resourceclaims";
  private static final String ADMIN_LABEL = "resource.kubernetes.io/admin-access";
  private static final String TOKEN_NODE = "authentication.kubernetes.io/node-name";
  private static final List<String> VERBS = List.of("update", "patch");

  private final Lookup lookup;
  private final Authorizer authorizer;
  private final Release release;

  public DeviceAccess(Lookup lookup, Authorizer authorizer, Release release) {
    this.lookup = lookup;
    this.authorizer = authorizer;
    this.release = release;
  }

  @Override
  public void check(Review review) {
    var subject = review.subject();
    if (!subject.resource().group().equals(GROUP) || review.object().isEmpty()) {
      return;
    }
    var object = review.object().get();
    var errors = new ArrayList<FieldError>();
    if (subject.is(ResourceClaim.TYPE, "status")) {
      var old = review.old(ResourceClaim.TYPE).orElseThrow();
      checkStatus(review, ResourceClaim.of(object).status(), old.status(), errors);
    } else if (review.operation() == Operation.CREATE) {
      var spec = subject.is(ResourceClaim.TYPE)
          ? ResourceClaim.of(object).spec() : ResourceClaimTemplate.of(object).spec().spec();
      checkAdmin(review, spec.devices().requests(), each -> each.exactly().adminAccess(), "spec.devices.requests",
          errors);
    }
    if (!errors.isEmpty()) {
      throw Refusals.invalid(GROUP, subject.resource().kind(), subject.name(), errors);
    }
  }

  private void checkStatus(
      Review review, ResourceClaimStatus status, ResourceClaimStatus old, List<FieldError> errors) {
    if (!old.hasAllocation()) {
      checkAdmin(review, status.allocation().devices().results(), DeviceRequestAllocationResult::adminAccess,
          "status.allocation.devices.results", errors);
    }
    if (!release.has(Feature.DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION)) {
      return;
    }
    var user = review.user();
    boolean binds = status.hasAllocation() != old.hasAllocation()
        || !SemanticEquality.same(status.reservedFor().json(), old.reservedFor().json());
    if (binds && !allows(user, "", "binding", "", "")) {
      errors.add(FieldError.forbidden("status", "changing status.allocation or status.reservedFor requires"
          + " resource=\"resourceclaims/binding\", verb=\"update\" or \"patch\" permission at the cluster scope,"
          + " which user \"" + user.name() + "\" lacks"));
    }
    var prefixes = isOnNodeOf(status.allocation(), user)
        ? List.of("associated-node:", "arbitrary-node:") : List.of("arbitrary-node:");
    for (var driver : changedDrivers(status, old)) {
      if (prefixes.stream().noneMatch(each -> allows(user, each, "driver", review.subject().namespace(), driver))) {
        errors.add(FieldError.forbidden("status.devices", "changing status.devices requires"
            + " resource=\"resourceclaims/driver\", verb=\"" + prefixes.getFirst() + "update\" or \""
            + prefixes.getFirst() + "patch\" permission for \"" + driver + "\", which user \"" + user.name()
            + "\" lacks"));
      }
    }
  }

  private <T> void checkAdmin(
      Review review, List<T> list, Function<T, Optional<Boolean>> flag, String path, List<FieldError> errors) {
    var first = IntStream.range(0, list.size()).filter(index -> flag.apply(list.get(index)).orElse(false)).findFirst();
    if (first.isPresent() && lookup.read(Namespace.TYPE, "", review.subject().namespace())
        .filter(namespace -> namespace.label(ADMIN_LABEL).equals("true")).isEmpty()) {
      errors.add(FieldError.forbidden(path + "[" + first.getAsInt() + "].adminAccess",
          "admin access to devices requires the `" + ADMIN_LABEL + ": true` label on the containing namespace"));
    }
  }

  private boolean allows(User user, String verbPrefix, String subresource, String namespace, String name) {
    return VERBS.stream().anyMatch(verb -> authorizer.decide(
        Attributes.ofResource(user, verbPrefix + verb, GROUP, CLAIMS + "/" + subresource, namespace, name))
        .isAllowed());
  }

  /** Deallocating a claim also removes the status of its devices, which needs no driver permission. */
  private static Set<String> changedDrivers(ResourceClaimStatus status, ResourceClaimStatus old) {
    var allocated = DeviceIds.allocated(status.allocation());
    var before = old.devices().stream().filter(device -> allocated.contains(DeviceIds.of(device))).toList();
    var after = status.devices();
    return Stream.concat(missingIn(before, after), missingIn(after, before))
        .map(AllocatedDeviceStatus::driver).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<AllocatedDeviceStatus> missingIn(
      List<AllocatedDeviceStatus> list, List<AllocatedDeviceStatus> others) {
    return others.stream()
        .filter(other -> list.stream().noneMatch(each -> SemanticEquality.same(each.json(), other.json())));
  }

  /** Whether the devices are on one node, and the user's token belongs to a pod there. */
  private static boolean isOnNodeOf(AllocationResult allocation, User user) {
    var terms = allocation.nodeSelector().nodeSelectorTerms();
    if (terms.size() != 1 || terms.getFirst().matchFields().size() != 1) {
      return false;
    }
    var field = terms.getFirst().matchFields().getFirst();
    var nodes = field.values();
    return user.name().startsWith("system:serviceaccount:")
        && field.operator() == NodeSelectorOperator.IN && terms.getFirst().matchExpressions().isEmpty()
        && nodes.size() == 1 && nodes.equals(user.extra().get(TOKEN_NODE));
  }
}
