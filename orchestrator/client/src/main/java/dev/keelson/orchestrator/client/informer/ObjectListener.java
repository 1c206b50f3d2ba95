package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.types.ApiObject;
import java.util.Optional;

/** A {@link Listener} for objects of one kind. */
@FunctionalInterface
public interface ObjectListener<T extends ApiObject> {
  /** {@code before} is empty for an object that is new to this client, and {@code after} for a deleted one. */
  void changed(Optional<T> before, Optional<T> after);
}
