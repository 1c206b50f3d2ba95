package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.ApplyPatches;
import dev.keelson.orchestrator.endpoint.write.CreatePermission;
import dev.keelson.orchestrator.endpoint.write.PatchType;
import dev.keelson.orchestrator.endpoint.write.Patches;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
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
  private static final List<String> ACCEPTED_FOR_CUSTOM =
      ACCEPTED.stream().filter(type -> !type.startsWith("application/strategic")).toList();

  private final Patches patches;
  private final ApplyPatches applies;
  private final Update update;
  private final Presenter presenter;
  private final CreatePermission createPermission;

  PatchEndpoint(
      Patches patches, ApplyPatches applies, Update update, Presenter presenter, CreatePermission createPermission) {
    this.patches = patches;
    this.applies = applies;
    this.update = update;
    this.presenter = presenter;
    this.createPermission = createPermission;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var options = WriteRequests.options(call, "PatchOptions");
    boolean apply = call.contentType().equals(APPLY);
    var type = PatchType.of(call.contentType());
    checkType(call, served);
    check(call, apply);
    served.warnIfDeprecated(call);
    var write = WriteRequests.write(call, served, options);
    var change = type.isPresent()
        ? patches.of(type.get(), call, served, options.validation())
        : applies.of(call, served, write, options.validation());
    var outcome = update.update(
        write, served.objects(), change, apply ? createPermission.of(call) : Upsert.NEVER);
    presenter.replyObject(call, served, outcome.created() ? 201 : 200, outcome.object());
  }

  static void checkType(ApiCall call, ServedVersion served) {
    var accepted = served.resource().isCustom() ? ACCEPTED_FOR_CUSTOM : ACCEPTED;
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
