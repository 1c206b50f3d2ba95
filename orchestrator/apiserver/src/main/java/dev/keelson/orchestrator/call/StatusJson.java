package dev.keelson.orchestrator.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.meta.v1.ListMeta;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.types.meta.v1.StatusCause;
import dev.keelson.orchestrator.types.meta.v1.StatusDetails;
import java.util.List;

/** Writes a metav1.Status as JSON, with the fields in Go's order. */
public final class StatusJson {
  private StatusJson() {}

  public static ObjectNode of(Refusal refusal) {
    var status = head("Failure").setMessage(refusal.text());
    if (!refusal.reason().text().isEmpty()) {
      status.setReason(refusal.reason().text());
    }
    status.metadata().setContinue(refusal.continueToken()).omitEmpty();
    refusal.details().map(StatusJson::details).ifPresent(status::setDetails);
    return status.setCode(refusal.code()).tree();
  }

  /** Returns the Status of a successful deletion. */
  public static ObjectNode deleted(Resource resource, String name, String uid) {
    return head("Success")
        .setDetails(details(new Details(name, resource.group(), resource.plural(), uid, List.of(), 0))).tree();
  }

  /** Returns the Status of a successful create that has no object to return, such as a binding. */
  public static ObjectNode created() {
    return head("Success").setCode(201).tree();
  }

  private static Status head(String outcome) {
    return Status.empty().setKind("Status").setApiVersion("v1").setMetadata(ListMeta.empty()).setStatus(outcome);
  }

  private static StatusDetails details(Details details) {
    return StatusDetails.empty().setName(details.name()).setGroup(details.group()).setKind(details.kind())
        .setUid(details.uid()).setCauses(details.causes().stream().map(StatusJson::cause).toList())
        .setRetryAfterSeconds(Math.max(0, details.retryAfterSeconds())).omitEmpty();
  }

  private static StatusCause cause(Cause cause) {
    return StatusCause.empty().setReason(cause.reason()).setMessage(cause.message()).setField(cause.field())
        .omitEmpty();
  }
}
