/**
 * The routes under {@code /keelson/v1/store/}, through which the console reads and changes the store. Most of them
 * forward to the JSON gateway or the v2 API. The others answer what etcd's API cannot: one level of the keys as a tree,
 * the watchers, and the state of all members.
 *
 * <p>Enter at {@link dev.keelson.api.etcd.browse.StoreRoutes}. No state; any thread. Must not know: cookies, logins,
 * Kubernetes.
 */
@NullMarked
package dev.keelson.api.etcd.browse;

import org.jspecify.annotations.NullMarked;
