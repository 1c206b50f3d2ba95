/**
 * Parses flags like Go's {@code flag} package and the library that etcdctl's v2 commands use: one dash or two, the
 * value after {@code =} or in the next argument, with Go's error messages.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v2.flag.FlagReader}. v3 has other rules and its own parser. Only the main
 * thread parses flags.
 *
 * <p>Must not know: what commands do, the network.
 */
@NullMarked
package dev.keelson.etcdctl.v2.flag;

import org.jspecify.annotations.NullMarked;
