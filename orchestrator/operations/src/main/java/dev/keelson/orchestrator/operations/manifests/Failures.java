package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.apply.Applier;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;

/** Describes why an object was not applied or deleted, without the values of a Secret. */
final class Failures {
  private Failures() {}

  static String describe(ObjectId id, RuntimeException failure) {
    if (!(failure instanceof Refusal refusal)) {
      return id + ": " + (id.is("", "Secret") ? failure.getClass().getSimpleName() : Causes.of(failure));
    }
    if (refusal.reason() == Reason.CONFLICT && refusal.text().startsWith("Apply failed")) {
      return id + " was not created from a manifest; to let the file override it, give it the label "
          + Applier.DIRECTORY_LABEL + "=true: " + refusal.text();
    }
    if (!id.is("", "Secret") || refusal.reason() == Reason.NOT_FOUND || refusal.isNamespaceTerminating()) {
      return id + ": " + refusal.text();
    }
    // Messages of the decoder, of validation and of webhooks may quote a value.
    var fields = refusal.details().stream().flatMap(details -> details.causes().stream()).map(Cause::field)
        .filter(field -> !field.isEmpty()).map(field -> field.replaceFirst("\\[.*", "")).distinct().toList();
    return id + " was rejected with status " + refusal.code()
        + (fields.isEmpty() ? "" : " for " + String.join(", ", fields))
        + "; \"kubectl apply --server-side --dry-run=server -f FILE\" shows the cause, which may quote a value";
  }
}
