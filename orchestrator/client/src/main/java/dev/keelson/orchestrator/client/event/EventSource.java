package dev.keelson.orchestrator.client.event;

/**
 * The source of an event.
 *
 * @param component such as {@code replicaset-controller}
 * @param host the node's name for a node component, otherwise empty
 */
public record EventSource(String component, String host) {}
