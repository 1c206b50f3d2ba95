/**
 * watch: prints events as they happen, or passes them to a command.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.watch.WatchCommand}. {@link dev.keelson.etcdctl.v3.watch.ResumingWatch}
 * watches one range of keys across lost connections, for other commands too. Each watch of an interactive session has a
 * thread; a lock keeps their output from interleaving.
 *
 * <p>Must not know: HTTP/2.
 */
@NullMarked
package dev.keelson.etcdctl.v3.watch;

import org.jspecify.annotations.NullMarked;
