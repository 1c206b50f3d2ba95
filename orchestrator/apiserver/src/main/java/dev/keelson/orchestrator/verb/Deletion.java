package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.verb.DeleteRequest.Propagation;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Executes a delete: removes the object, or marks it while finalizers or a grace period keep it. Thread-safe. */
public final class Deletion {
  private static final String ORPHAN = "orphan";
  private static final String FOREGROUND = "foregroundDeletion";
  private static final int ATTEMPTS_MAX = 20;

  private final Admission admission;
  private final ServiceAllocations claims;
  private final InstantSource clock;

  /** The result of a delete; {@code gone} is true if the object was removed, and false if it was only marked. */
  public record Outcome(ObjectNode object, boolean gone) {}

  public Deletion(Admission admission, ServiceAllocations claims, InstantSource clock) {
    this.admission = admission;
    this.claims = claims;
    this.clock = clock;
  }

  public Outcome delete(Write write, ObjectRegistry objects, DeleteRequest options) {
    return delete(write, objects, options, _ -> { });
  }

  /** Also applies {@code change} to the object, in the write that marks it for deletion. */
  public Outcome delete(Write write, ObjectRegistry objects, DeleteRequest options, Consumer<ObjectNode> change) {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      var old = objects.find(write.subject().namespace(), write.subject().name()).orElseThrow(write::notFound);
      check(write, options, old);
      admit(write, old);
      var object = markedCopy(write.resource(), old, options);
      change.accept(object);
      var outcome = tryDelete(write, objects, object, old);
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    throw write.modifiedConflict();
  }

  private void admit(Write write, ObjectNode old) {
    var review = write.review(Operation.DELETE, Optional.empty(), Optional.of(old));
    admission.mutate(review);
    admission.check(review);
  }

  /** Makes one attempt. Returns empty if another write came first. */
  private Optional<Outcome> tryDelete(Write write, ObjectRegistry objects, ObjectNode object, ObjectNode old) {
    if (isRemovable(object)) {
      var last = write.dryRun() ? Optional.of(old) : removeAndRelease(write, objects, old);
      // Only pods are marked before they are removed.
      return last.map(removed -> {
        Metadata.copyField(object, removed, "resourceVersion");
        return new Outcome(write.resource().has(Trait.GRACEFUL) ? object : removed, true);
      });
    }
    if (write.dryRun() || Trees.same(object, old)) {
      return Optional.of(new Outcome(object, false));
    }
    try {
      return objects.replace(object, old, write.author()).map(stored -> new Outcome(stored, false));
    } catch (Refusal refused) {
      if (!refused.isStoreFull() || !write.resource().has(Trait.GRACEFUL) || !Metadata.finalizers(object).isEmpty()) {
        throw refused;
      }
      return tryDelete(write, objects, withoutGrace(Pod.of(object), refused), old);
    }
  }

  /**
   * A full store accepts deletes, but not the write that marks a pod. The pod is removed at once, and its node stops it
   * afterwards. That is unsafe for a pod that must have stopped before its replacement starts.
   */
  private static ObjectNode withoutGrace(Pod pod, Refusal full) {
    if (Fencing.isRequested(pod)
        || pod.metadata().ownerReferences().stream().anyMatch(owner -> owner.kind().equals("StatefulSet"))) {
      throw new Refusal(full.reason(), full.text() + "; this pod must stop before it is replaced: free space first, or"
          + " delete it with --force", Details.NONE);
    }
    pod.editMetadata().setDeletionGracePeriodSeconds(0L);
    return pod.tree();
  }

  private Optional<ObjectNode> removeAndRelease(Write write, ObjectRegistry objects, ObjectNode old) {
    var last = objects.remove(old, write.author());
    last.ifPresent(object -> claims.release(write.resource(), object));
    return last;
  }

  private ObjectNode markedCopy(Resource resource, ObjectNode old, DeleteRequest options) {
    var object = old.deepCopy();
    if (CrdDeletion.isCrd(resource)) {
      CrdDeletion.terminate(CustomResourceDefinition.of(object), now());
      return object;
    }
    setGcFinalizers(resource, object, options);
    var metadata = ApiObject.of(object).editMetadata();
    if (Metadata.isDeleting(old)) {
      GracePeriod.shorten(metadata, options.graceSeconds());
      return object;
    }
    long grace = GracePeriod.seconds(resource, old, options.graceSeconds());
    metadata.setDeletionTimestampText(now().plusSeconds(grace).toString());
    if (NamespaceTermination.isNamespace(resource)) {
      NamespaceTermination.terminate(object);
      return object;
    }
    metadata.setDeletionGracePeriodSeconds(grace);
    if (Metadata.generation(old) > 0) {
      metadata.setGeneration(Metadata.generation(old) + 1);
    }
    return object;
  }

  private static void setGcFinalizers(Resource resource, ObjectNode object, DeleteRequest options) {
    var finalizers = Metadata.finalizers(object);
    if (resource.has(Trait.HOUR)) { // the garbage collector ignores events, and would never remove its finalizers
      if (finalizers.removeAll(List.of(ORPHAN, FOREGROUND))) {
        Metadata.finalizers(object, finalizers);
      }
      return;
    }
    var policy = options.propagation()
        .orElse(resource.has(Trait.ORPHAN) ? Propagation.ORPHAN : Propagation.BACKGROUND);
    if (NamespaceTermination.isNamespace(resource) && options.orphanDependentsIsFalse()) {
      policy = Propagation.FOREGROUND;
    }
    if (options.propagation().isEmpty() && (finalizers.contains(ORPHAN) || finalizers.contains(FOREGROUND))) {
      return;
    }
    var before = Set.copyOf(finalizers);
    finalizers.removeAll(List.of(ORPHAN, FOREGROUND));
    switch (policy) {
      case ORPHAN -> finalizers.add(ORPHAN);
      case FOREGROUND -> finalizers.add(FOREGROUND);
      case BACKGROUND -> { }
    }
    if (!before.equals(Set.copyOf(finalizers))) {
      Metadata.finalizers(object, finalizers);
    }
  }

  /** Whether the object is marked for deletion, and neither a finalizer nor a grace period remains. */
  static boolean isRemovable(ObjectNode object) {
    var metadata = ApiObject.of(object).metadata();
    return metadata.hasDeletionTimestamp() && metadata.finalizers().isEmpty()
        && metadata.deletionGracePeriodSeconds().orElse(0) == 0 && !NamespaceTermination.hasSpecFinalizers(object);
  }

  private static void check(Write write, DeleteRequest options, ObjectNode old) {
    var resource = write.resource();
    if (CrdDeletion.isCrd(resource) || NamespaceTermination.isNamespace(resource)) {
      checkPrecondition(resource, old, "UID", options.uid(), Metadata.uid(old));
      checkPrecondition(resource, old, "ResourceVersion", options.resourceVersion(), Metadata.resourceVersion(old));
    }
    if (options.uid().isPresent() && !options.uid().get().equals(Metadata.uid(old))) {
      throw Refusals.conflict(resource.group(), resource.kind(), Metadata.name(old),
          ("the UID in the precondition (%s) does not match the UID in record (%s). The object might have been deleted"
              + " and then recreated").formatted(options.uid().get(), Metadata.uid(old)));
    }
    var version = Metadata.resourceVersion(old);
    if (options.resourceVersion().isPresent() && !options.resourceVersion().get().equals(version)) {
      throw Refusals.conflict(resource.group(), resource.kind(), Metadata.name(old),
          ("the ResourceVersion in the precondition (%s) does not match the ResourceVersion in record (%s). The object"
              + " might have been modified").formatted(options.resourceVersion().get(), version));
    }
  }

  /** Kubernetes deletes CustomResourceDefinitions and namespaces with code of their own, which has another message. */
  private static void checkPrecondition(
      Resource resource, ObjectNode old, String field, Optional<String> wanted, String actual) {
    if (wanted.isPresent() && !wanted.get().equals(actual)) {
      throw Refusals.conflict(resource.group(), resource.plural(), Metadata.name(old),
          "Precondition failed: %1$s in precondition: %2$s, %1$s in object meta: %3$s"
              .formatted(field, wanted.get(), actual));
    }
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }
}
