package dev.keelson.agent.node;

/**
 * A handler of the container runtime that a RuntimeClass can name, with its features.
 *
 * @param name empty for the default handler
 */
public record HandlerFeatures(String name, boolean recursiveReadOnlyMounts, boolean userNamespaces) {}
