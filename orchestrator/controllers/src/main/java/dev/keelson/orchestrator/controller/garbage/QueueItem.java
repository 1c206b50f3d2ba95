package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;

/**
 * A key of the queue for an object of any resource: {@code NAMESPACE} and {@code PLURAL.GROUP/NAME}.
 *
 * @param resource {@code PLURAL.GROUP}
 */
record QueueItem(String resource, ObjectKey object) {
  static QueueItem of(ResourceType type, ApiObject object) {
    return new QueueItem(type.toString(), ObjectKey.of(object));
  }

  /** Reverses {@link #key}. Neither names nor resources contain a slash. */
  static QueueItem parse(ObjectKey key) {
    int slash = key.name().indexOf('/');
    return new QueueItem(key.name().substring(0, slash),
        new ObjectKey(key.namespace(), key.name().substring(slash + 1)));
  }

  ObjectKey key() {
    return new ObjectKey(object.namespace(), resource + "/" + object.name());
  }
}
