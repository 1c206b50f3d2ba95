package dev.keelson.orchestrator.authz;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import java.util.List;
import java.util.function.Supplier;

/**
 * Updates the objects of {@link BootstrapPolicy} at a start: adds missing rules, keeps those that operators added, and
 * skips objects with {@code autoupdate: "false"}.
 */
public final class Reconciliation {
  public sealed interface Step {
    /** The object is up to date, or excluded from updates. */
    record Keep() implements Step {}

    /** Update the object, keeping the UID and resourceVersion of the stored one. */
    record Write(ApiObject object) implements Step {}

    /** Delete the stored binding and create this one, because {@code roleRef} is immutable. */
    record Replace(ApiObject object) implements Step {}
  }

  private static final Step KEEP = new Step.Keep();

  private Reconciliation() {}

  /** Decides how to update a stored object to match the default policy. */
  public static Step step(BootstrapPolicy.Item wanted, ApiObject stored) {
    if (stored.annotation(RbacObjects.AUTOUPDATE).equals("false")) {
      return KEEP;
    }
    var object = wanted.object().json();
    return wanted.kind().isBinding() ? binding(RoleBinding.of(object), RoleBinding.of(stored.json()))
        : role(ClusterRole.of(object), ClusterRole.of(stored.json()));
  }

  private static Step role(ClusterRole wanted, ClusterRole stored) {
    var result = stored.copy();
    boolean changed = addMetadata(wanted, result);
    if (wanted.hasAggregationRule()) {
      changed |= addAll(wanted.copy().aggregationRule().clusterRoleSelectors(),
          result.editAggregationRule()::editClusterRoleSelectors);
    } else {
      for (var rule : Coverage.missing(Rule.allOf(stored), Rule.allOf(wanted))) {
        result.editRules().add(rule.toPolicyRule());
        changed = true;
      }
    }
    return changed ? new Step.Write(result) : KEEP;
  }

  private static Step binding(RoleBinding wanted, RoleBinding stored) {
    if (!RoleRef.of(wanted).equals(RoleRef.of(stored))) {
      var fresh = wanted.copy();
      addAll(stored.copy().subjects(), fresh::editSubjects);
      return new Step.Replace(fresh);
    }
    var result = stored.copy();
    boolean changed = addMetadata(wanted, result);
    changed |= addAll(wanted.copy().subjects(), result::editSubjects);
    return changed ? new Step.Write(result) : KEEP;
  }

  private static boolean addMetadata(ApiObject wanted, ApiObject result) {
    var metadata = result.editMetadata();
    var before = metadata.copy();
    wanted.metadata().labels().forEach((key, value) -> metadata.editLabels().put(key, value));
    wanted.metadata().annotations().forEach((key, value) -> metadata.editAnnotations().put(key, value));
    return !metadata.equals(before);
  }

  /** An absent list stays absent if there is nothing to add. */
  private static <T> boolean addAll(List<T> from, Supplier<List<T>> to) {
    boolean changed = false;
    for (var item : from) {
      if (!to.get().contains(item)) {
        to.get().add(item);
        changed = true;
      }
    }
    return changed;
  }
}
