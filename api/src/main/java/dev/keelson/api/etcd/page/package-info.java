/**
 * Helpers shared by etcd's HTTP endpoints: error texts, redirects to clean paths, headers for browsers.
 *
 * <p>Start at {@link dev.keelson.api.etcd.page.TextResponses}. It is stateless, and any thread may call it.
 *
 * <p>Must not know: what an endpoint serves.
 */
@NullMarked
package dev.keelson.api.etcd.page;

import org.jspecify.annotations.NullMarked;
