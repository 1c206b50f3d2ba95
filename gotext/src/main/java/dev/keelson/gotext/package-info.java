/**
 * Reads and writes durations, times, quoted strings and JSON strings as Go does, because users of etcd and Kubernetes
 * see Go's formats, and their scripts parse them.
 * {@link dev.keelson.gotext.TextFile} reads the files that users write, and {@link dev.keelson.gotext.Causes} words
 * failures for them. {@link dev.keelson.gotext.GoDialer} connects to a host name as Go does.
 *
 * <p>Enter anywhere: no shared state. Must not know: anything else of Keelson.
 */
@NullMarked
package dev.keelson.gotext;

import org.jspecify.annotations.NullMarked;
