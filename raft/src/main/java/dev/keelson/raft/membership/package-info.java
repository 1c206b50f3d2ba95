/**
 * Adds and removes members of the Raft group, and checks whether a member with an empty disk may join.
 *
 * <p>Start at {@link dev.keelson.raft.membership.MembershipReconciler}, which brings Raft's configuration in line with
 * the store's list of members. Everything runs on the replica's loop.
 *
 * <p>Must not know: the log, how members are connected.
 */
@NullMarked
package dev.keelson.raft.membership;

import org.jspecify.annotations.NullMarked;
