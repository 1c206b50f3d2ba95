package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.KindStrategies;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Delegates to the built-in or the custom kinds, because a custom kind may have the name of a built-in one. */
public record AllKinds(KindStrategies builtIn, KindStrategies custom) implements KindStrategies {
  private KindStrategies of(Resource resource) {
    return resource.isCustom() ? custom : builtIn;
  }

  @Override
  public void defaults(Resource resource, ObjectNode object) {
    of(resource).defaults(resource, object);
  }

  @Override
  public void defaultsOfApplied(Resource resource, ObjectNode object) {
    of(resource).defaultsOfApplied(resource, object);
  }

  @Override
  public void prepareCreate(Resource resource, ObjectNode object, User user) {
    of(resource).prepareCreate(resource, object, user);
  }

  @Override
  public void prepareUpdate(Resource resource, ObjectNode object, ObjectNode old) {
    of(resource).prepareUpdate(resource, object, old);
  }

  @Override
  public void prepareSubresource(
      Resource resource, String subresource, ObjectNode object, ObjectNode old, Supplier<String> now) {
    of(resource).prepareSubresource(resource, subresource, object, old, now);
  }

  @Override
  public List<FieldError> checkCreate(Resource resource, ObjectNode object) {
    return of(resource).checkCreate(resource, object);
  }

  @Override
  public Resource validationResource(Resource requested, Resource resource) {
    return of(resource).validationResource(requested, resource);
  }

  @Override
  public ObjectNode asRequested(Resource requested, Resource resource, ObjectNode object) {
    return of(resource).asRequested(requested, resource, object);
  }

  @Override
  public Release release() {
    return builtIn.release();
  }

  @Override
  public List<FieldError> checkUpdate(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    return of(resource).checkUpdate(resource, subresource, object, old);
  }

  @Override
  public void warn(Resource resource, ObjectNode object, JsonNode old, Consumer<String> warnings) {
    of(resource).warn(resource, object, old, warnings);
  }

  @Override
  public void warnOfStatus(Resource resource, ObjectNode object, Consumer<String> warnings) {
    of(resource).warnOfStatus(resource, object, warnings);
  }
}
