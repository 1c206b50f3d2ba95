/**
 * Deletes the content of namespaces that are being deleted, and then the namespaces.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.namespace.NamespaceController}. The conditions of the
 * namespace contain what remains and why, so another process can continue at any time. It runs on the workers of its
 * control loop, without state.
 *
 * <p>Must not know: single kinds, except that pods need time to stop.
 */
@NullMarked
package dev.keelson.orchestrator.controller.namespace;

import org.jspecify.annotations.NullMarked;
