package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.StatusJson;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.subresource.PodBinding;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Ownership.Owner;
import dev.keelson.orchestrator.verb.Update;
import dev.keelson.orchestrator.verb.Upsert;
import dev.keelson.orchestrator.verb.Write;
import java.time.InstantSource;

/** Binds a pod to a node: handles POST to {@code pods/binding} and to the resource {@code bindings}. */
final class BindingEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final Target target;
  private final Update update;
  private final SubresourceAdmission admission;
  private final InstantSource clock;

  /** @param update skips admission, which has already checked the binding */
  BindingEndpoint(
      BodyReader bodies, StructShape shape, Update update, SubresourceAdmission admission, InstantSource clock) {
    this.bodies = bodies;
    this.target = new Target("v1", "Binding", shape);
    this.update = update;
    this.admission = admission;
    this.clock = clock;
  }

  @Override
  public void handle(ApiCall call, ServedVersion pods) {
    handle(call, pods, pods);
  }

  /** @param served the requested resource, which admission sees: pods or bindings */
  void handle(ApiCall call, ServedVersion served, ServedVersion pods) {
    var options = WriteRequests.options(call, "CreateOptions");
    var binding = Binding.of(bodies.read(call, target, options.validation()));
    WriteRequests.checkPod(call, pods, binding.tree(), "Binding");
    if (binding.name().isEmpty()) {
      throw Refusals.badRequest("name is required");
    }
    admission.create(call, served, binding.name(), binding.tree(), options);
    PodBinding.check(binding);
    var now = Times.seconds(clock.instant());
    var subject = new Subject(pods.working(), "binding", call.target().namespace(), binding.name());
    var owner = new Owner(options.manager(), pods.resource().version().toString(), "binding");
    var write = new Write(subject, call.user(), options.dryRun(), options.given(), owner, call::warn);
    // As in Kubernetes, a binding leaves managedFields as they are.
    var _ = update.update(write, pods.objects(),
        old -> new Desired(PodBinding.bind(Pod.of(old.orElseThrow()), binding, now).tree(), true), Upsert.NEVER);
    call.reply(201, StatusJson.created());
  }
}
