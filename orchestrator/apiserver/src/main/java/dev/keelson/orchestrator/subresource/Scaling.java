package dev.keelson.orchestrator.subresource;

import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.autoscaling.v1.ScaleField;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.types.autoscaling.v1.ScaleSpec;
import dev.keelson.orchestrator.types.autoscaling.v1.ScaleStatus;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Reads and changes the number of replicas of any scalable object (autoscaling/v1 Scale). */
public final class Scaling {
  private static final List<String> METADATA = List.of(ObjectMeta.NAME_FIELD, ObjectMeta.NAMESPACE_FIELD,
      ObjectMeta.UID_FIELD, ObjectMeta.RESOURCE_VERSION_FIELD, ObjectMeta.CREATION_TIMESTAMP_FIELD);

  private Scaling() {}

  public static Scale of(ApiObject object) {
    var set = ReplicaSet.of(object.json());
    return of(object, set.spec().replicas().orElse(0), set.status().replicas(), selector(object));
  }

  /**
   * Builds a Scale. The counts of a custom resource may exceed the view's int32, and must not be truncated.
   *
   * @param selector the pods' selector; may be empty
   */
  public static Scale of(ApiObject object, long desired, long current, String selector) {
    var scale = Scale.empty().setKind(Scale.TYPE.kind()).setApiVersion(Scale.TYPE.apiVersion());
    var metadata = scale.editMetadata().tree();
    METADATA.forEach(field -> {
      var value = object.metadata().json().get(field);
      if (value != null) {
        metadata.set(field, value);
      }
    });
    scale.editSpec().tree().put(ScaleSpec.REPLICAS_FIELD, desired);
    scale.editStatus().tree().put(ScaleStatus.REPLICAS_FIELD, current);
    scale.spec().omitEmpty();
    scale.status().setSelector(selector).omitEmpty();
    return scale;
  }

  /** Refuses invalid metadata too, as Kubernetes does, although it has no effect here. */
  public static void check(Scale scale, boolean namespaced, Release release) {
    var rules = KindRules.of(ScaleField::of, value -> Values.notNegative(value.spec().replicas()));
    var errors = Rules.of(release).validateCreate(rules, namespaced, scale.tree());
    if (!errors.isEmpty() && release.atLeast(Release.V1_33)) {
      throw Refusals.invalid("autoscaling", "Scale", scale.name(), errors);
    }
  }

  /** Replication controllers have plain labels where the others have a selector. */
  private static String selector(ApiObject object) {
    var selector = ReplicaSet.of(object.json()).spec().selector();
    if (!selector.isPresent()) {
      return "";
    }
    return object.kind().equals("ReplicationController")
        ? LabelSelector.ofLabels(ReplicationController.of(object.json()).spec().selector()).toString()
        : LabelSelector.of(selector).toString();
  }

  /**
   * Returns a copy of the object with the Scale's replicas, and its resourceVersion and UID as preconditions.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 422 if the number is negative
   */
  public static ApiObject applyScale(ApiObject object, Scale scale) {
    return applyScale(object, scale,
        (scaled, replicas) -> ReplicaSet.of(scaled).editSpec().setReplicas((int) replicas));
  }

  /** Like {@link #applyScale(ApiObject, Scale)}, but the callback writes the number to a custom field. */
  public static ApiObject applyScale(
      ApiObject object, Scale scale, ObjLongConsumer<ObjectNode> setter) {
    long replicas = scale.spec().json().path(ScaleSpec.REPLICAS_FIELD).asLong();
    if (replicas < 0) {
      throw Refusals.invalid("autoscaling", "Scale", object.name(), List.of(FieldError.invalid(
          "spec.replicas", LongNode.valueOf(replicas), "must be greater than or equal to 0")));
    }
    var scaled = object.copy();
    setter.accept(scaled.tree(), replicas);
    var metadata = scaled.editMetadata();
    var expectedVersion = scale.metadata().resourceVersion();
    if (!expectedVersion.isEmpty()) {
      metadata.setResourceVersion(expectedVersion);
    }
    if (!scale.uid().isEmpty()) {
      metadata.setUid(scale.uid());
    }
    return scaled;
  }
}
