package dev.keelson.orchestrator.resource;

/** Where a resource's objects are stored: {@code path} is below {@code /registry/}, or empty if they are not. */
public record Place(boolean namespaced, String path) {}
