package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.verb.Ownership.Owner;
import dev.keelson.orchestrator.verb.Write;
import dev.keelson.orchestrator.verb.WriteOptions;
import java.util.List;

/** Converts a request to a {@link Write}. */
public final class WriteRequests {
  private WriteRequests() {}

  public static WriteOptions options(ApiCall call, String kind) {
    return WriteOptions.of(call.query(), kind, call.http().header("user-agent").orElse(""), call.release());
  }

  public static Write write(ApiCall call, ServedVersion served, WriteOptions options) {
    return write(call, served, options.dryRun(), options.given(), options.manager());
  }

  /** Creates the write. Checks the Accept header first, because after the write it would be too late to fail. */
  public static Write write(ApiCall call, ServedVersion served, boolean dryRun, ObjectNode options, String manager) {
    var _ = served.acceptance(call);
    var target = call.target();
    var subject = new Subject(
        served.working(), served.resource(), target.subresource(), target.namespace(), target.name());
    return new Write(subject, call.user(), dryRun, options,
        new Owner(manager, served.resource().version().toString(), target.subresource()), call::warn);
  }

  /** Checks that the object's name and namespace match the request's path, and sets its namespace. */
  public static void checkNameAndNamespace(ApiCall call, ServedVersion served, ObjectNode object) {
    var target = call.target();
    checkNamespace(call, served, object);
    var name = Metadata.name(object);
    if (!target.name().isEmpty() && !name.equals(target.name())) {
      throw Refusals.badRequest(name.isEmpty()
          ? "the name of the object (" + target.name() + " based on URL) was undeterminable: name must be provided"
          : "the name of the object (%s) does not match the name on the URL (%s)".formatted(name, target.name()));
    }
    if (served.resource().namespaced()) {
      ApiObject.of(object).editMetadata().setNamespace(target.namespace());
    } else {
      ApiObject.of(object).editMetadata().removeNamespace();
    }
  }

  /** Like {@link #checkNameAndNamespace}, for a Binding or an Eviction, which has the name of its pod. */
  public static void checkPod(ApiCall call, ServedVersion pods, ObjectNode object, String kind) {
    checkNamespace(call, pods, object);
    if (!call.target().name().isEmpty() && !Metadata.name(object).equals(call.target().name())) {
      throw Refusals.badRequest("name in URL does not match name in " + kind + " object");
    }
    checkNameAndNamespace(call, pods, object);
  }

  public static void checkNamespace(ApiCall call, ServedVersion served, ObjectNode object) {
    var namespace = Metadata.namespace(object);
    if (served.resource().namespaced() && !namespace.isEmpty() && !namespace.equals(call.target().namespace())) {
      throw Refusals.badRequest(
          "the namespace of the provided object does not match the namespace sent on the request");
    }
  }

  /**
   * Rejects a patch that changes the UID; in a PUT, by contrast, the UID is a precondition. After 1.32, validation
   * reports this together with the object's other errors.
   */
  static void checkUid(ApiCall call, ServedVersion served, ObjectNode patched, ObjectNode old) {
    if (call.release().atLeast(Release.V1_33)) {
      return;
    }
    var uid = Metadata.uid(patched);
    if (!uid.isEmpty() && !uid.equals(Metadata.uid(old))) {
      throw Refusals.invalid(served.resource().group(), served.resource().kind(), Metadata.name(old),
          List.of(FieldError.invalid("metadata.uid", uid, "field is immutable")));
    }
  }
}
