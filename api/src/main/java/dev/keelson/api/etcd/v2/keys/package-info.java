/**
 * {@code /v2/keys}: parses requests and writes the tree's replies.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.keys.KeysHandler}. A waiting request belongs to its connection; its
 * registration as a watcher belongs to the tree's hub.
 *
 * <p>Must not know: Netty's channels, how the tree is stored.
 */
@NullMarked
package dev.keelson.api.etcd.v2.keys;

import org.jspecify.annotations.NullMarked;
