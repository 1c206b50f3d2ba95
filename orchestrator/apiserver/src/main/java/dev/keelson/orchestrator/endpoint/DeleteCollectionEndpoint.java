package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Selections;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.verb.DeleteRequest;
import dev.keelson.orchestrator.verb.Deletion;
import dev.keelson.orchestrator.verb.Ownership.Owner;
import dev.keelson.orchestrator.verb.Write;
import java.util.ArrayList;

/** Handles DELETE of a collection: deletes each object that the selectors match. */
final class DeleteCollectionEndpoint implements Endpoint {
  private final DeleteEndpoint deleteEndpoint;
  private final Deletion deletion;
  private final Presenter presenter;

  DeleteCollectionEndpoint(DeleteEndpoint deleteEndpoint, Deletion deletion, Presenter presenter) {
    this.deleteEndpoint = deleteEndpoint;
    this.deletion = deletion;
    this.presenter = presenter;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    served.warnIfDeprecated(call);
    var options = deleteEndpoint.options(call, served);
    var format = served.acceptance(call); // rejects a bad Accept header before anything is deleted
    var listing = served.cache().list(ListOptions.list(call.query()), Selections.of(call, served));
    var deleted = new ArrayList<ObjectNode>();
    for (var entry : listing.items()) {
      var object = entry.tree();
      if (delete(call, served, options, object)) {
        deleted.add(served.fromStored(object));
      }
    }
    call.reply(200, presenter.list(served, format, Presenter.metadata(listing), deleted));
  }

  /** Returns false if another client has deleted the object meanwhile, which is not an error. */
  private boolean delete(ApiCall call, ServedVersion served, DeleteRequest options, ObjectNode object) {
    var subject = new Subject(
        served.working(), served.resource(), "", Metadata.namespace(object), Metadata.name(object));
    var manager = new Owner("", served.resource().version().toString(), "");
    try {
      var write = new Write(subject, call.user(), options.dryRun(), options.given(), manager, call::warn);
      var _ = deletion.delete(write, served.objects(), options);
      return true;
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.NOT_FOUND) {
        return false;
      }
      throw refusal;
    }
  }
}
