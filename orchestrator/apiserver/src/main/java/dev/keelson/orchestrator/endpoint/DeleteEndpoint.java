package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.StatusJson;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.verb.DeleteRequest;
import dev.keelson.orchestrator.verb.Deletion;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.Optional;

/** Handles DELETE of one object. */
final class DeleteEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final StructShape optionsShape;
  private final Deletion deletion;
  private final Presenter presenter;
  private final Endpoints.Catalog catalog;

  DeleteEndpoint(
      BodyReader bodies, StructShape optionsShape, Deletion deletion, Presenter presenter, Endpoints.Catalog catalog) {
    this.bodies = bodies;
    this.optionsShape = optionsShape;
    this.deletion = deletion;
    this.presenter = presenter;
    this.catalog = catalog;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    served.warnIfDeprecated(call);
    var options = options(call, served);
    var write = WriteRequests.write(call, served, options.dryRun(), options.given(), "");
    if (call.release().atLeast(Release.V1_33) && served.resource().qualified().equals("jobs.batch")
        && options.propagation().isEmpty()) {
      call.warn("child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove"
          + " them or set propagationPolicy=Orphan to suppress this warning");
    }
    var outcome = deletion.delete(write, served.objects(), options);
    var object = outcome.object();
    if (!options.dryRun() && served.resource().qualified().equals(CrdResources.PLURAL + "." + CrdResources.GROUP)) {
      // Otherwise the client's next request could still create an object of the kind.
      var definition = CustomResourceDefinition.of(object);
      catalog.awaitTerminating(definition.spec().group(), definition.status().acceptedNames().plural());
    }
    if (outcome.gone() && !returnsDeletedObject(served)) {
      call.reply(200, StatusJson.deleted(served.resource(), Metadata.name(object), Metadata.uid(object)));
    } else {
      presenter.replyObject(call, served, options.orphanDependentsIsFalse() && !outcome.gone() ? 202 : 200, object);
    }
  }

  /** For these resources, Kubernetes returns the deleted object instead of a Status (ReturnDeletedObject). */
  private static boolean returnsDeletedObject(ServedVersion served) {
    return !served.resource().isCustom() && switch (served.resource().plural()) {
      case "pods", "services", "serviceaccounts", "persistentvolumeclaims", "persistentvolumes", "podtemplates",
          "resourcequotas", "storageclasses", "csidrivers", "csinodes", "volumeattachments", "volumeattributesclasses",
          "deviceclasses", "resourceclaims", "resourceclaimtemplates", "resourceslices" -> true;
      default -> false;
    };
  }

  private Target target(ServedVersion served) {
    return new Target(served.resource().version().toString(), "DeleteOptions", optionsShape);
  }

  /** Reads the DeleteOptions. Any apiVersion is accepted, because clients send that of the resource's own group. */
  DeleteRequest options(ApiCall call, ServedVersion served) {
    Optional<JsonNode> body = call.http().body().length == 0
        ? Optional.empty()
        : Optional.of(bodies.read(call, target(served), FieldValidation.IGNORE));
    return DeleteRequest.of(body, call.query(), call.release());
  }
}
