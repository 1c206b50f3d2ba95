package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.endpoint.write.Applies;
import dev.keelson.orchestrator.endpoint.write.CreationRight;
import dev.keelson.orchestrator.endpoint.write.PatchType;
import dev.keelson.orchestrator.endpoint.write.Patches;
import dev.keelson.orchestrator.endpoint.write.Writer;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.Upsert;
import java.util.List;
import java.util.stream.Stream;

/** Handles PATCH of an object or one of its subresources, with each of the four patch types. */
final class PatchEndpoint implements Endpoint {
  static final String APPLY = "application/apply-patch+yaml";
  private static final List<String> ACCEPTED =
      Stream.concat(PatchType.mediaTypes().stream(), Stream.of(APPLY)).toList();

  /** Custom resource definitions do not contain what a strategic merge needs. */
  private static final List<String> ACCEPTED_OF_CUSTOM =
      ACCEPTED.stream().filter(type -> !type.startsWith("application/strategic")).toList();

  private final Patches patches;
  private final Applies applies;
  private final Update update;
  private final Presenter presenter;
  private final CreationRight creationRight;

  PatchEndpoint(
      Patches patches, Applies applies, Update update, Presenter presenter, CreationRight creationRight) {
    this.patches = patches;
    this.applies = applies;
    this.update = update;
    this.presenter = presenter;
    this.creationRight = creationRight;
  }

  @Override
  public void answer(ApiCall call, Served served) {
    var options = Writer.options(call, "PatchOptions");
    boolean apply = call.contentType().equals(APPLY);
    var type = PatchType.of(call.contentType());
    checkType(call, served);
    check(call, apply);
    served.warn(call);
    var write = Writer.write(call, served, options);
    var change = type.isPresent()
        ? patches.of(type.get(), call, served, options.validation())
        : applies.of(call, served, write, options.validation());
    var outcome = update.update(
        write, served.objects(), change, apply ? creationRight.of(call) : Upsert.NEVER);
    presenter.one(call, served, outcome.created() ? 201 : 200, outcome.object());
  }

  static void checkType(ApiCall call, Served served) {
    var accepted = served.resource().isCustom() ? ACCEPTED_OF_CUSTOM : ACCEPTED;
    if (!accepted.contains(call.contentType())) {
      throw Refusals.unsupportedMediaType(accepted);
    }
  }

  static void check(ApiCall call, boolean apply) {
    if (apply && call.query().text("fieldManager").isEmpty()) {
      throw invalid(FieldError.required("fieldManager", "is required for apply patch"));
    }
    if (!apply && call.query().has("force")) {
      throw invalid(FieldError.forbidden("force", "may not be specified for non-apply patch"));
    }
  }

  private static RuntimeException invalid(FieldError error) {
    return Refusals.invalid("meta.k8s.io", "PatchOptions", "", List.of(error));
  }
}
