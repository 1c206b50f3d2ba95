package dev.keelson.orchestrator.client.informer;

import dev.keelson.orchestrator.types.ApiObject;
import java.util.Optional;

/** A {@link Listener} for objects of one kind. */
@FunctionalInterface
public interface ObjectListener<T extends ApiObject> {
  /**
   * An object has changed.
   *
   * @param before empty when it is new to this client
   * @param after empty when it is gone
   */
  void changed(Optional<T> before, Optional<T> after);
}
