package dev.keelson.orchestrator.endpoint;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.CreationRight;
import dev.keelson.orchestrator.endpoint.write.WriteBatches;
import dev.keelson.orchestrator.endpoint.write.Writer;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Kinds;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.Upsert;

/** Handles PUT of one object, or of its status. */
final class UpdateEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final Kinds kinds;
  private final Update update;
  private final Presenter presenter;
  private final CreationRight creationRight;
  private final WriteBatches batches = new WriteBatches(SystemTime.CLOCK);

  UpdateEndpoint(
      BodyReader bodies, Kinds kinds, Update update, Presenter presenter, CreationRight creationRight) {
    this.bodies = bodies;
    this.kinds = kinds;
    this.update = update;
    this.presenter = presenter;
    this.creationRight = creationRight;
  }

  @Override
  public void answer(ApiCall call, Served served) {
    var resource = served.resource();
    var options = Writer.options(call, "UpdateOptions");
    served.warn(call);
    var object = bodies.read(call, BodyReader.target(resource), options.validation());
    Writer.checkPlace(call, served, object);
    var stored = served.toDecided(object);
    kinds.defaults(served.decided(), stored);
    var desired = new Desired(stored, false, false, () -> bodies.undecoded(call, BodyReader.target(resource)));
    var upsert = resource.has(Trait.UPSERT) ? creationRight.of(call) : Upsert.NEVER;
    var objects = call.query().flag(ApiClient.IN_BATCH) ? batches.of(served.objects()) : served.objects();
    var outcome = update.update(Writer.write(call, served, options), objects, _ -> desired, upsert);
    presenter.one(call, served, outcome.created() ? 201 : 200, outcome.object());
  }
}
