package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A handler of the container runtime that a RuntimeClass can name, with its features.
 *
 * @param name empty for the default handler
 */
public record NodeRuntimeHandler(String name, boolean recursiveReadOnlyMounts, boolean userNamespaces) {
  /** An item of the node's {@code status.runtimeHandlers}. */
  ObjectNode json() {
    var handler = JsonNodeFactory.instance.objectNode().put("name", name);
    handler.putObject("features").put("recursiveReadOnlyMounts", recursiveReadOnlyMounts)
        .put("userNamespaces", userNamespaces);
    return handler;
  }
}
