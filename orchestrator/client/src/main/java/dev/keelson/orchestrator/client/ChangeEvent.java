package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * An event of a watch.
 *
 * @param object the new state, or the last state if it was deleted; a bookmark has only a resourceVersion
 */
public record ChangeEvent(Type type, ObjectNode object) {
  public enum Type { ADDED, MODIFIED, DELETED, BOOKMARK }
}
