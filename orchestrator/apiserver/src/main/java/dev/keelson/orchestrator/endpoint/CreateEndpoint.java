package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.verb.Creation;
import dev.keelson.orchestrator.verb.KindStrategies;

/** Creates an object: handles POST to a collection. */
final class CreateEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final KindStrategies kinds;
  private final Creation creation;
  private final Presenter presenter;

  CreateEndpoint(BodyReader bodies, KindStrategies kinds, Creation creation, Presenter presenter) {
    this.bodies = bodies;
    this.kinds = kinds;
    this.creation = creation;
    this.presenter = presenter;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var resource = served.resource();
    var options = WriteRequests.options(call, "CreateOptions");
    served.warnIfDeprecated(call);
    var object = bodies.read(call, BodyReader.target(resource), options.validation());
    WriteRequests.checkNameAndNamespace(call, served, object);
    var desired = served.toWorking(object);
    kinds.defaults(served.working(), desired);
    var created = creation.create(WriteRequests.write(call, served, options), served.objects(), desired, false);
    presenter.replyObject(call, served, 201, created);
  }
}
