/**
 * One run of a command: its flags and environment, its client and its reporter.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.session.Session}, which every command gets. The main thread owns it.
 *
 * <p>Must not know: which commands there are.
 */
@NullMarked
package dev.keelson.etcdctl.v3.session;

import org.jspecify.annotations.NullMarked;
