/**
 * {@code /v2/members} and {@code /v2/machines}: the members of the cluster.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.members.MembersHandler}. It is stateless, and requests start on their
 * connection's event loop.
 *
 * <p>Must not know: how a member joins the log.
 */
@NullMarked
package dev.keelson.api.etcd.v2.members;

import org.jspecify.annotations.NullMarked;
