package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.Optional;
import java.util.function.Function;

/** Receives changes, one at a time and in order. It must return quickly, because it blocks the informer. */
@FunctionalInterface
public interface Listener {
  static <T extends ApiObject> Listener of(ObjectType<T> type, ObjectListener<T> listener) {
    Function<ObjectNode, T> view = type::view;
    return (before, after) -> listener.changed(before.map(view), after.map(view));
  }

  /** {@code before} is empty for an object that is new to this client, and {@code after} for a deleted one. */
  void changed(Optional<ObjectNode> before, Optional<ObjectNode> after);
}
