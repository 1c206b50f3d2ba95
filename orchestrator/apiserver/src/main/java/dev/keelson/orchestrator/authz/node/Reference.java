package dev.keelson.orchestrator.authz.node;

/** A reference from a pod to another object; {@code resource} is a plural, such as {@code secrets}. */
record Reference(String resource, String namespace, String name) {}
