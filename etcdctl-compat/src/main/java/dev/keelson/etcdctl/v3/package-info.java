/**
 * The v3 command line: its commands, their common flags, the environment variables.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.V3Program}, which runs on the main thread. Each group of commands has its
 * own package and is listed in {@link dev.keelson.etcdctl.v3.CommandTable}.
 *
 * <p>Must not know: HTTP/2.
 */
@NullMarked
package dev.keelson.etcdctl.v3;

import org.jspecify.annotations.NullMarked;
