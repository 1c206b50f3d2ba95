package dev.keelson.orchestrator.authz;

/**
 * A role that a binding grants to a subject.
 *
 * @param binding the unique key of the binding
 * @param reason the explanation for audit events and access reviews
 */
record Grant(String binding, RoleRef role, String reason) {}
