/**
 * Users and roles of the v2 API: {@code /v2/auth}, and authorization below {@code /v2}.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.auth.AuthHandler}, which changes them, and at {@link
 * dev.keelson.api.etcd.v2.auth.V2Guard}, which checks requests. They are files in a part of the v2 tree that {@code
 * /v2/keys} does not show, in etcd's format. {@link dev.keelson.api.etcd.v2.auth.AuthTree} has them in memory; the
 * applying thread updates it.
 *
 * <p>Must not know: Netty's channels, how the tree is stored, what a request does with a key.
 */
@NullMarked
package dev.keelson.api.etcd.v2.auth;

import org.jspecify.annotations.NullMarked;
