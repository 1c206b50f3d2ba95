package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.types.core.v1.ComponentCondition;
import dev.keelson.orchestrator.types.core.v1.ComponentStatus;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.List;

/** Handles GET of component statuses, which are determined on request and never stored. */
final class ComponentEndpoint implements Endpoint {
  private final Presenter presenter;
  private final List<Component> components;

  ComponentEndpoint(Presenter presenter, List<Component> components) {
    this.presenter = presenter;
    this.components = List.copyOf(components);
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    call.warn("v1 ComponentStatus is deprecated in v1.19+");
    var format = served.acceptance(call);
    var name = call.target().name();
    if (name.isEmpty()) {
      var metadata = JsonNodeFactory.instance.objectNode();
      var all = components.stream().map(ComponentEndpoint::status).toList();
      call.reply(200, presenter.list(served, format, metadata, all));
      return;
    }
    var component = components.stream().filter(each -> each.name().equals(name)).findFirst()
        .orElseThrow(() -> served.notFound(name));
    presenter.replyObject(call, served, 200, status(component));
  }

  private static ObjectNode status(Component component) {
    var status = ComponentStatus.empty().setKind("ComponentStatus").setApiVersion("v1");
    status.editMetadata().setName(component.name()).setNull(ObjectMeta.CREATION_TIMESTAMP_FIELD);
    var error = component.complaint().get();
    var condition = ComponentCondition.empty().setType("Healthy").setStatus(error.isEmpty() ? "True" : "False");
    error.ifPresentOrElse(condition::setError, () -> condition.setMessage("ok"));
    return status.setConditions(List.of(condition)).tree();
  }
}
