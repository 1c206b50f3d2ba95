/**
 * The routes under {@code /keelson/v1/store/}, through which the console reads and changes the store. Most of them
 * forward to the JSON gateway or the v2 API. The others provide what etcd's API cannot: one level of the keys as a
 * tree, the watchers, and the state of all members.
 *
 * <p>Start at {@link dev.keelson.api.etcd.browse.StoreRoutes}. It is stateless and thread-safe. Must not know: cookies,
 * logins, Kubernetes.
 */
@NullMarked
package dev.keelson.api.etcd.browse;

import org.jspecify.annotations.NullMarked;
