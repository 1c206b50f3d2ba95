/**
 * make-mirror: copies keys to another cluster and keeps them up to date.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.mirror.MirrorCommand}. The main thread copies, and the thread "count"
 * prints a shared counter.
 *
 * <p>Must not know: HTTP/2.
 */
@NullMarked
package dev.keelson.etcdctl.v3.mirror;

import org.jspecify.annotations.NullMarked;
