/**
 * Authorization of nodes: a node may read the objects that its pods refer to.
 *
 * <p>Start at {@link dev.keelson.orchestrator.authz.node.NodeAuthorizer}. {@link
 * dev.keelson.orchestrator.authz.node.NodeIndex} is updated by watches. Requests only read it, on any thread.
 *
 * <p>Must not know: HTTP, storage, how a node was authenticated.
 */
@NullMarked
package dev.keelson.orchestrator.authz.node;

import org.jspecify.annotations.NullMarked;
