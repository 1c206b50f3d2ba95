/**
 * Authorization: RBAC, nodes, policy files; and the default roles.
 *
 * <p>Start at {@link dev.keelson.orchestrator.authz.Access} (allow or 403) and
 * {@link dev.keelson.orchestrator.authz.Authorizer}. {@link dev.keelson.orchestrator.authz.RbacIndex} and
 * {@link dev.keelson.orchestrator.authz.node.NodeIndex} are updated by watches; decisions are made on the request's
 * thread.
 *
 * <p>Must not know: HTTP, storage, how a user was authenticated.
 */
@NullMarked
package dev.keelson.orchestrator.authz;

import org.jspecify.annotations.NullMarked;
