package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.Writer;
import dev.keelson.orchestrator.verb.Creation;
import dev.keelson.orchestrator.verb.Kinds;

/** Creates an object: handles POST to a collection. */
final class CreateEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final Kinds kinds;
  private final Creation creation;
  private final Presenter presenter;

  CreateEndpoint(BodyReader bodies, Kinds kinds, Creation creation, Presenter presenter) {
    this.bodies = bodies;
    this.kinds = kinds;
    this.creation = creation;
    this.presenter = presenter;
  }

  @Override
  public void answer(ApiCall call, Served served) {
    var resource = served.resource();
    var options = Writer.options(call, "CreateOptions");
    served.warn(call);
    var object = bodies.read(call, BodyReader.target(resource), options.validation());
    Writer.checkPlace(call, served, object);
    var desired = served.toDecided(object);
    kinds.defaults(served.decided(), desired);
    var created = creation.create(Writer.write(call, served, options), served.objects(), desired, false);
    presenter.one(call, served, 201, created);
  }
}
