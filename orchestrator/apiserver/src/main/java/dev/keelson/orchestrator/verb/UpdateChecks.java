package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.List;

/** The checks that apply to every update. */
public final class UpdateChecks {
  private static final String POLICY_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io";

  private UpdateChecks() {}

  /** Checks that the UID and the resourceVersion, if the client sent them, match the stored object. */
  static void checkPreconditions(Write write, Change.Desired desired, ObjectNode old, Release release) {
    var object = desired.object();
    var resource = write.resource();
    if (!desired.patched()) {
      checkUid(write, object, old);
    }
    var sentVersion = Metadata.resourceVersion(object);
    boolean since134 = release.atLeast(Release.V1_34);
    if (sentVersion.isEmpty()
        && (resource.has(Trait.STRICT) || (since134 && resource.qualified().equals(POLICY_BINDINGS)))) {
      throw Refusals.invalid(resource.group(), since134 ? resource.plural() : resource.kind(), write.subject().name(),
          List.of(new FieldError("metadata.resourceVersion", "FieldValueInvalid",
              "Invalid value: " + (since134 ? "0" : "0x0") + ": must be specified for an update")));
    }
    if (!sentVersion.isEmpty() && !sentVersion.equals(Metadata.resourceVersion(old))) {
      throw write.modifiedConflict();
    }
  }

  /** Throws a conflict if the UID in a PUT differs from the stored one. Call it before all other checks. */
  public static void checkUid(Write write, ObjectNode object, ObjectNode old) {
    var resource = write.resource();
    var uid = Metadata.uid(object);
    if (!uid.isEmpty() && !uid.equals(Metadata.uid(old))) {
      throw Refusals.conflict(write.group(), resource.plural(), write.subject().name(),
          ("StorageError: invalid object, Code: 4, Key: %s/%s/%s, ResourceVersion: 0, AdditionalErrorMsg:"
              + " Precondition failed: UID in precondition: %s, UID in object meta: %s").formatted(
                  write.dryRun() ? "" : "/registry", resource.place().path(), path(write), uid, Metadata.uid(old)));
    }
  }

  /** Throws a conflict if an apply to a missing object names a UID, since it must not create another object. */
  public static void checkCreatable(Write write, ObjectNode applied, Release release) {
    var uid = Metadata.uid(applied);
    if (!uid.isEmpty() && release.atLeast(Release.V1_33)) {
      throw Refusals.conflict(write.group(), write.resource().plural(), write.subject().name(),
          "uid mismatch: the provided object specified uid " + uid + ", and no existing object was found");
    }
  }

  private static String path(Write write) {
    var subject = write.subject();
    return !write.resource().namespaced() ? subject.name() : subject.namespace() + "/" + subject.name();
  }

  /**
   * Puts back the client's changes to server-set fields, so that validation reports them.
   *
   * @return the errors to report for kinds and subresources whose validation ignores these fields
   */
  static List<FieldError> exposeSystemFields(Write write, ObjectNode desired, ObjectNode object, ObjectNode old) {
    var subresource = write.subject().subresource();
    var writable = WritableMetadata.of(write.resource(), subresource);
    if (writable.isEmpty()) {
      return List.of();
    }
    var errors = new ArrayList<FieldError>();
    var uid = Metadata.uid(desired);
    if (!uid.isEmpty() && !uid.equals(Metadata.uid(old))) {
      ApiObject.of(object).editMetadata().setUid(uid);
      errors.add(FieldError.invalid("metadata.uid", uid, "field is immutable"));
    }
    for (var field : List.of("deletionTimestamp", "deletionGracePeriodSeconds")) {
      var value = desired.path("metadata").path(field);
      // Kubernetes discards the deletionTimestamp where it discards the owners.
      boolean changed = value.isNumber() ? !Trees.same(value, old.path("metadata").path(field))
          : value.isTextual() && !Metadata.isDeleting(old) && writable.contains("ownerReferences");
      if (changed && !subresource.isEmpty()) {
        Metadata.of(object).set(field, value);
        errors.add(FieldError.invalid("metadata." + field, value, "field is immutable"));
      }
    }
    return errors;
  }

  /** Rejects new finalizers on an object that is being deleted. */
  static List<FieldError> finalizerErrors(ObjectNode object, ObjectNode old) {
    if (!Metadata.isDeleting(old)) {
      return List.of();
    }
    var added = Metadata.finalizers(object);
    added.removeAll(Metadata.finalizers(old));
    return added.isEmpty() ? List.of() : List.of(FieldError.forbidden("metadata.finalizers",
        "no new finalizers can be added if the object is being deleted, found new finalizers "
            + FieldError.goStrings(added)));
  }
}
