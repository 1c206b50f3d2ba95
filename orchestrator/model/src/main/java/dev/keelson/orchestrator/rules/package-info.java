/**
 * Validation: the rules of every built-in kind, and which fields must not change.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.Rules}. Objects have been decoded and defaulted; the result is a
 * list of errors, with Kubernetes' messages and paths. Each package below this one has the rules of some kinds; the
 * server's list of kinds assigns them. The build generates the cursors below {@code fields}. Stateless; runs on the
 * caller's thread.
 *
 * <p>Must not know: storage, HTTP, other objects.
 */
@NullMarked
package dev.keelson.orchestrator.rules;

import org.jspecify.annotations.NullMarked;
