/**
 * The admission plugin {@code NodeRestriction}: a node may only change itself and its own pods.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.plugin.node.NodeRestriction}; it delegates to one class for
 * each kind of object. The classes are stateless and run on the request's thread.
 *
 * <p>Must not know: the other plugins, HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission.plugin.node;

import org.jspecify.annotations.NullMarked;
