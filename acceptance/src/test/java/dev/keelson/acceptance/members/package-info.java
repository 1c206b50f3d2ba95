/**
 * Tests that add and remove members of a running cluster, with the real {@code etcdctl} of both APIs.
 *
 * <p>Start at {@link dev.keelson.acceptance.members.MembersIT}. Each test has its own clusters.
 *
 * <p>Must not know: how a member joins the log.
 */
@NullMarked
package dev.keelson.acceptance.members;

import org.jspecify.annotations.NullMarked;
