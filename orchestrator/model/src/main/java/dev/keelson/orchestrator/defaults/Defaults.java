package dev.keelson.orchestrator.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.function.Consumer;

/** Sets the defaults of an object. */
@FunctionalInterface
public interface Defaults {
  Defaults NONE = object -> {};

  /** Only adds an empty status if there is none. */
  Defaults STATUS = withStatus(NONE);

  void apply(ObjectNode object);

  static <T extends ApiObject> Defaults of(ObjectType<T> type, Consumer<T> defaults) {
    return object -> defaults.accept(type.view(object));
  }

  static Defaults withStatus(Defaults defaults) {
    return object -> {
      defaults.apply(object);
      object.withObjectProperty("status");
    };
  }
}
