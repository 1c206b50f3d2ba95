package dev.keelson.orchestrator.endpoint;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.CreatePermission;
import dev.keelson.orchestrator.endpoint.write.WriteBatches;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.KindStrategies;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.Upsert;

/** Handles PUT of one object, or of its status. */
final class UpdateEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final KindStrategies kinds;
  private final Update update;
  private final Presenter presenter;
  private final CreatePermission createPermission;
  private final WriteBatches batches = new WriteBatches(SystemTime.CLOCK);

  UpdateEndpoint(
      BodyReader bodies, KindStrategies kinds, Update update, Presenter presenter, CreatePermission createPermission) {
    this.bodies = bodies;
    this.kinds = kinds;
    this.update = update;
    this.presenter = presenter;
    this.createPermission = createPermission;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var resource = served.resource();
    var options = WriteRequests.options(call, "UpdateOptions");
    served.warnIfDeprecated(call);
    var object = bodies.read(call, BodyReader.target(resource), options.validation());
    WriteRequests.checkNameAndNamespace(call, served, object);
    var stored = served.toWorking(object);
    kinds.defaults(served.working(), stored);
    var desired = new Desired(stored, false, false, () -> bodies.undecoded(call, BodyReader.target(resource)));
    var upsert = resource.has(Trait.UPSERT) ? createPermission.of(call) : Upsert.NEVER;
    var objects = call.query().flag(ApiClient.IN_BATCH) ? batches.of(served.objects()) : served.objects();
    var outcome = update.update(WriteRequests.write(call, served, options), objects, _ -> desired, upsert);
    presenter.replyObject(call, served, outcome.created() ? 201 : 200, outcome.object());
  }
}
