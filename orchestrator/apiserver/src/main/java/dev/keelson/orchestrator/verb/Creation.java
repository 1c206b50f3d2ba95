package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.ArrayList;
import java.util.Optional;

/** Executes a create: admission, validation, allocation and the write to the store. Thread-safe. */
public final class Creation {
  /** The attempts with generateName, as in kube-apiserver 1.32. More collisions mean that the names are used up. */
  private static final int NAME_ATTEMPTS_MAX = 8;

  private final KindStrategies kinds;
  private final Ownership ownership;
  private final Admission admission;
  private final ServiceAllocations claims;
  private final SystemFields systemFields;

  public Creation(KindStrategies kinds, Ownership ownership, Admission admission, ServiceAllocations claims,
      SystemFields systemFields) {
    this.kinds = kinds;
    this.ownership = ownership;
    this.admission = admission;
    this.claims = claims;
    this.systemFields = systemFields;
  }

  /** Stores a new object, which must be in the storage version and have its defaults, and returns it as stored. */
  public ObjectNode create(Write write, ObjectRegistry objects, ObjectNode desired, boolean hasManagedFields) {
    for (int attempt = 1; ; attempt++) {
      var object = prepare(write, desired.deepCopy(), hasManagedFields);
      try {
        return store(write, objects, object);
      } catch (Refusal refusal) {
        boolean generated = Metadata.name(desired).isEmpty();
        if (!generated || refusal.reason() != Reason.ALREADY_EXISTS || attempt == NAME_ATTEMPTS_MAX) {
          throw refusal;
        }
      }
    }
  }

  /** Returns the current time in the format of object timestamps. */
  String now() {
    return systemFields.now();
  }

  private ObjectNode store(Write write, ObjectRegistry objects, ObjectNode object) {
    var claim = claims.create(write.resource(), object, write.dryRun());
    if (write.dryRun()) {
      return createDryRun(write, objects, object);
    }
    try {
      var stored = objects.create(object, write.author());
      claim.commit();
      return stored;
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.ALREADY_EXISTS) {
        claim.rollBack();
      }
      throw refusal;
    }
  }

  private ObjectNode prepare(Write write, ObjectNode object, boolean hasManagedFields) {
    var resource = write.resource();
    if (resource.custom().filter(CrdVersion::isTerminating).isPresent()) {
      throw crdTerminating(resource, Metadata.name(object));
    }
    systemFields.initialize(write, object);
    if (kinds.release().atLeast(Release.V1_33)) {
      OwnerReferences.deduplicate(object, false, write.warnings());
    }
    boolean keepsStatus = !resource.has("status") || resource.has(Trait.REPORTED);
    if (!hasManagedFields) {
      write.updateManagedFields(kinds, ownership, Optional.empty(), object);
    }
    if (!keepsStatus) {
      object.remove("status");
    }
    var review = write.review(Operation.CREATE, Optional.of(object), Optional.empty());
    admission.mutate(review);
    if (!keepsStatus) {
      object.remove("status"); // webhooks may not set it either
    }
    kinds.prepareCreate(resource, object, write.user());
    if (resource.has(Trait.GENERATION)) {
      ApiObject.of(object).editMetadata().setGeneration(1);
    }
    var validating = kinds.validationResource(write.subject().requested(), resource);
    var errors = kinds.checkCreate(validating, object);
    var warnings = new ArrayList<String>();
    if (errors.isEmpty()) {
      kinds.warn(resource, object, MissingNode.getInstance(), warnings::add);
    }
    if (!errors.isEmpty() || !warnings.isEmpty() || write.dryRun()) {
      claims.preview(resource, object, Optional.empty(), write.dryRun())
          .ifPresent(allocated -> write.throwIfInvalid(kinds.checkCreate(validating, allocated), object));
    }
    write.throwIfInvalid(errors, object);
    warnings.forEach(write.warnings());
    admission.check(review);
    return object;
  }

  private Refusal crdTerminating(Resource resource, String name) {
    var why = "create not allowed while custom resource definition is terminating";
    return kinds.release().atLeast(Release.V1_34) ? Refusals.forbidden(resource.group(), resource.plural(), name, why)
        : new Refusal(Reason.METHOD_NOT_ALLOWED, why, Details.of("", resource.group(), resource.plural()));
  }

  private static ObjectNode createDryRun(Write write, ObjectRegistry objects, ObjectNode object) {
    if (objects.find(write.subject().namespace(), Metadata.name(object)).isPresent()) {
      throw Refusals.alreadyExists(write.resource().group(), write.resource().plural(), Metadata.name(object));
    }
    return objects.preview(object);
  }
}
