package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The kind-specific steps of a write: defaults, strategy, validation and warnings. Must be thread-safe. */
public interface KindStrategies {
  void defaults(Resource resource, ObjectNode object);

  /** Applies the defaults after a server-side apply, where the applier manages a null like any other value. */
  default void defaultsOfApplied(Resource resource, ObjectNode object) {
    defaults(resource, object);
  }

  /** Sets the fields of a new object that the server decides: phases, finalizers, the user who created it. */
  void prepareCreate(Resource resource, ObjectNode object, User user);

  /** Restores the fields that an update cannot change, without an error. */
  void prepareUpdate(Resource resource, ObjectNode object, ObjectNode old);

  /** Sets the fields that the server decides in a write to a subresource, such as the times of conditions. */
  default void prepareSubresource(
      Resource resource, String subresource, ObjectNode object, ObjectNode old, Supplier<String> now) {}

  List<FieldError> checkCreate(Resource resource, ObjectNode object);

  /** Returns the resource whose rules apply to a write: the stored one, unless the client's API group has its own. */
  default Resource validationResource(Resource requested, Resource resource) {
    return resource;
  }

  /** Returns the object in the client's version; a copy if that differs from the stored one. */
  default ObjectNode asRequested(Resource requested, Resource resource, ObjectNode object) {
    return object;
  }

  /** Returns the Kubernetes release that the server emulates. */
  default Release release() {
    return Release.LATEST;
  }

  /** Validates an update. The rules depend on the subresource; "" is the resource itself. */
  List<FieldError> checkUpdate(Resource resource, String subresource, ObjectNode object, ObjectNode old);

  /** Reports what is valid but probably a mistake. The old object is missing when the object is created. */
  default void warn(Resource resource, ObjectNode object, JsonNode old, Consumer<String> warnings) {}

  default void warnOfStatus(Resource resource, ObjectNode object, Consumer<String> warnings) {}
}
