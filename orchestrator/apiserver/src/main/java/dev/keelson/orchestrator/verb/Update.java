package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.verb.Change.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Executes an update or any kind of patch, and retries it after conflicts. Thread-safe. */
public final class Update {
  /** The subresources that skip the kind's update strategy and leave the generation alone. */
  private static final Set<String> WITHOUT_STRATEGY = Set.of("status", "finalize", "binding");

  /** The resources whose specs Kubernetes compares, for the generation, before it drops disabled fields. */
  private static final Set<String> COMPARED_BEFORE_STRATEGY =
      Set.of("resourceslices.resource.k8s.io", "customresourcedefinitions.apiextensions.k8s.io");
  /** After that many conflicts, a patch fails (apiserver retries a patch five times). */
  private static final int ATTEMPTS_MAX = 6;

  private final KindStrategies kinds;
  private final Ownership ownership;
  private final Admission admission;
  private final ServiceAllocations claims;
  private final Creation creation;

  /** The result of an update; {@code created} is true if the object did not exist before. */
  public record Outcome(ObjectNode object, boolean created) {}

  public Update(KindStrategies kinds, Ownership ownership, Admission admission, ServiceAllocations claims,
      Creation creation) {
    this.kinds = kinds;
    this.ownership = ownership;
    this.admission = admission;
    this.claims = claims;
    this.creation = creation;
  }

  /** Applies the change. If the object does not exist, {@code upsert} decides whether it is created. */
  public Outcome update(Write write, ObjectRegistry objects, Change change, Upsert upsert) {
    var cachedResult = tryCachedUpdate(write, objects, change);
    if (cachedResult.isPresent()) {
      return new Outcome(cachedResult.get(), false);
    }
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      var old = objects.find(write.subject().namespace(), write.subject().name());
      if (old.isEmpty()) {
        var created = create(write, objects, change, upsert);
        if (created.isPresent()) {
          return created.get();
        }
        continue;
      }
      var result = tryUpdate(write, objects, change, old.get());
      if (result.isPresent()) {
        return new Outcome(rewriteIfStale(write, objects, result.get(), old.get()), false);
      }
    }
    throw write.modifiedConflict();
  }

  /**
   * Tries the update on the cached version to save a read, as in kube-apiserver: the compare-and-set shows that the
   * cached version was the current one. A refusal, or an update without a change, has no such proof and needs the read
   * after all.
   *
   * @return empty if there is no cached version, or if it is outdated
   */
  private Optional<ObjectNode> tryCachedUpdate(Write write, ObjectRegistry objects, Change change) {
    var cached = write.dryRun() || reservesResources(write)
        ? Optional.<ObjectNode>empty()
        : objects.cached(write.subject().namespace(), write.subject().name());
    if (cached.isEmpty()) {
      return cached;
    }
    boolean shared = WriteScope.sharesSpec(write.resource(), write.subject().subresource());
    var old = shared ? cached.get() : cached.get().deepCopy();
    ObjectNode object;
    try {
      object = prepare(write, change, old);
    } catch (Refusal refusal) {
      if (isCurrent(write, objects, old)) {
        throw refusal;
      }
      return Optional.empty();
    }
    if (!NoOpUpdates.isNoOp(write.resource().shape(), object, old)) {
      return store(write, objects, object, old);
    }
    return isCurrent(write, objects, old) ? Optional.of(rewriteIfStale(write, objects, old, old)) : Optional.empty();
  }

  /** Whether the write reserves quota or ports. An attempt on an outdated version could then get its retry refused. */
  private static boolean reservesResources(Write write) {
    var resource = write.resource().qualified();
    var subresource = write.subject().subresource();
    return resource.equals("services") || subresource.equals("resize")
        || (resource.equals("persistentvolumeclaims") && subresource.isEmpty());
  }

  private static boolean isCurrent(Write write, ObjectRegistry objects, ObjectNode old) {
    return objects.find(write.subject().namespace(), write.subject().name()).map(Metadata::resourceVersion)
        .equals(Optional.of(Metadata.resourceVersion(old)));
  }

  /** Rewrites a stale object even in a no-op update, which is how objects are migrated to a new storage version. */
  private static ObjectNode rewriteIfStale(Write write, ObjectRegistry objects, ObjectNode result, ObjectNode old) {
    boolean written = !Metadata.resourceVersion(result).equals(Metadata.resourceVersion(old));
    return written || write.dryRun() || !objects.isStale(old) ? result : objects.replace(old, old).orElse(result);
  }

  /** Returns empty if the object was created meanwhile, and has to be updated now. */
  private Optional<Outcome> create(Write write, ObjectRegistry objects, Change change, Upsert upsert) {
    if (!write.subject().subresource().isEmpty()) {
      throw write.notFound();
    }
    upsert.require(write);
    var desired = change.of(Optional.empty());
    var object = desired.object().deepCopy(); // a retry may reuse the original, and needs its resourceVersion
    ApiObject.of(object).editMetadata().removeResourceVersion();
    try {
      var created = creation.create(write, objects, object, desired.accounted());
      if (write.dryRun()) {
        Metadata.copyField(created, desired.object(), "resourceVersion");
      }
      return Optional.of(new Outcome(created, true));
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.ALREADY_EXISTS) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  /** Makes one attempt. Returns empty if another write came first. */
  private Optional<ObjectNode> tryUpdate(Write write, ObjectRegistry objects, Change change, ObjectNode old) {
    var object = prepare(write, change, old);
    if (NoOpUpdates.isNoOp(write.resource().shape(), object, old)) {
      return Optional.of(write.dryRun() ? objects.preview(old) : old);
    }
    return store(write, objects, object, old);
  }

  private Optional<ObjectNode> store(Write write, ObjectRegistry objects, ObjectNode object, ObjectNode old) {
    if (write.dryRun()) {
      claims.update(write.resource(), object, old, true);
      return Optional.of(objects.preview(object));
    }
    if (Deletion.isRemovable(object)) {
      var removed = objects.remove(old, write.author());
      removed.ifPresent(last -> claims.release(write.resource(), last));
      return removed.map(_ -> object);
    }
    return replace(write, objects, object, old);
  }

  private Optional<ObjectNode> replace(Write write, ObjectRegistry objects, ObjectNode object, ObjectNode old) {
    var claim = claims.update(write.resource(), object, old, false);
    // Allocation fills in what the client has omitted of a Service.
    var stored = reservesResources(write) && NoOpUpdates.isNoOp(write.resource().shape(), object, old)
        ? Optional.of(old) : objects.replace(object, old, write.author());
    if (stored.isPresent()) {
      claim.commit();
    } else {
      claim.rollBack();
    }
    return stored;
  }

  private ObjectNode prepare(Write write, Change change, ObjectNode old) {
    var desired = change.of(Optional.of(old));
    UpdateChecks.checkPreconditions(write, desired, old, kinds.release());
    return prepare(write, desired, old);
  }

  private ObjectNode prepare(Write write, Desired desired, ObjectNode old) {
    var resource = write.resource();
    var subresource = write.subject().subresource();
    var object = WriteScope.workingCopy(resource, subresource, desired.object());
    boolean since133 = kinds.release().atLeast(Release.V1_33);
    if (since133 && !resource.isCustom()) {
      keepEmptyLists(object, old);
    }
    restrictAndRecordManager(write, desired, object, old);
    var review = write.review(Operation.UPDATE, Optional.of(object), Optional.of(old));
    var emptyField = mutate(review, since133 ? EmptyFields.find(resource, desired, old) : Optional.empty());
    WriteScope.restoreOtherParts(resource, subresource, object, old);
    if (!subresource.isEmpty()) {
      kinds.prepareSubresource(resource, subresource, object, old, creation::now);
    }
    if (!WITHOUT_STRATEGY.contains(subresource)) {
      boolean changed = COMPARED_BEFORE_STRATEGY.contains(resource.qualified())
          && isNewGeneration(resource, object, old);
      kinds.prepareUpdate(resource, object, old);
      if (countsGenerations(resource) && (changed || isNewGeneration(resource, object, old))) {
        ApiObject.of(object).editMetadata().setGeneration(Metadata.generation(old) + 1);
      }
    }
    var immutable = since133 ? UpdateChecks.exposeSystemFields(write, desired.object(), object, old)
        : List.<FieldError>of();
    var validating = kinds.validationResource(write.subject().requested(), resource);
    var checked = emptyField.map(pointer -> EmptyFields.withEmptyMap(object, pointer)).orElse(object);
    var errors = kinds.checkUpdate(validating, subresource, checked, old);
    var warnings = errors.isEmpty() ? warnings(write, object, old) : List.<String>of();
    if (subresource.isEmpty() && (!errors.isEmpty() || !warnings.isEmpty() || write.dryRun())) {
      claims.preview(resource, object, Optional.of(old), write.dryRun())
          .ifPresent(allocated -> write.throwIfInvalid(kinds.checkUpdate(validating, "", allocated, old), object));
    }
    write.throwIfInvalid(errors, object);
    write.throwIfInvalid(immutable, object);
    write.throwIfInvalid(UpdateChecks.finalizerErrors(object, old), object);
    warnings.forEach(write.warnings());
    admission.check(review);
    return object;
  }

  /** Runs mutating admission. Returns {@code emptyField} unless a patch was applied, which drops it in Kubernetes. */
  private Optional<String> mutate(Review review, Optional<String> emptyField) {
    var object = review.object().orElseThrow();
    var before = emptyField.isPresent() ? object.deepCopy() : object;
    admission.mutate(review);
    return emptyField.filter(_ -> Trees.same(before, object));
  }

  private List<String> warnings(Write write, ObjectNode object, ObjectNode old) {
    var warnings = new ArrayList<String>();
    switch (write.subject().subresource()) {
      case "", "scale" -> kinds.warn(write.resource(), object, old, warnings::add);
      case "status" -> kinds.warnOfStatus(write.resource(), object, warnings::add);
      default -> { }
    }
    return warnings;
  }

  /** Discards what the write may not change, and records the manager of the rest. */
  private void restrictAndRecordManager(Write write, Desired desired, ObjectNode object, ObjectNode old) {
    var subresource = write.subject().subresource();
    boolean since133 = kinds.release().atLeast(Release.V1_33);
    boolean ownersLast = since133 && desired.patched() && subresource.isEmpty();
    if (since133 && !ownersLast) {
      OwnerReferences.deduplicate(object, desired.patched(), write.warnings());
    }
    boolean recordsFirst = since133 && WritableMetadata.managesDiscarded(write.resource(), subresource);
    if (!desired.accounted() && recordsFirst) {
      write.updateManagedFields(kinds, ownership, Optional.of(old), object);
    }
    WriteScope.apply(write.resource(), subresource, object, old);
    if (!desired.accounted() && !recordsFirst) {
      write.updateManagedFields(kinds, ownership, Optional.of(old), object);
    }
    WriteScope.keepSystemFields(object, old);
    if (ownersLast) { // a patch that repeats an owner becomes its manager
      OwnerReferences.deduplicate(object, true, write.warnings());
    }
  }

  /** Kubernetes cannot distinguish a stored empty list from null, so replacing it by null is no change. */
  private static void keepEmptyLists(ObjectNode object, ObjectNode old) {
    for (var field : object.properties()) {
      if (field.getValue().isNull() && old.path(field.getKey()).isArray() && old.path(field.getKey()).isEmpty()) {
        field.setValue(object.arrayNode());
      }
    }
  }

  /** A CSIDriver has no generation until its spec changes. */
  private static boolean countsGenerations(Resource resource) {
    return resource.has(Trait.GENERATION) || resource.qualified().equals("csidrivers.storage.k8s.io");
  }

  /** A Deployment's annotations count too, because its controller copies them to the ReplicaSets. */
  private static boolean isNewGeneration(Resource resource, ObjectNode object, ObjectNode old) {
    if (resource.qualified().equals("priorityclasses.scheduling.k8s.io")) {
      return false;
    }
    if (WriteScope.isSpecSemanticallyChanged(resource, object, old)) {
      return true;
    }
    return resource.qualified().equals("deployments.apps")
        && !ApiObject.of(object).metadata().annotations().equals(ApiObject.of(old).metadata().annotations());
  }
}
