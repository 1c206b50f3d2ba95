/**
 * What the agent needs from systemd: scopes for the processes that outlive it, whether the machine is shutting down,
 * and the watchdog.
 *
 * <p>Start at {@link dev.keelson.agent.linux.systemd.Scopes} and
 * {@link dev.keelson.agent.linux.systemd.Watchdog}. All classes are thread-safe; the worker "watchdog" notifies
 * systemd. systemd's own programs are used, because they work without a D-Bus daemon and without logind.
 *
 * <p>Must not know: pods, the API, what the processes do.
 */
@NullMarked
package dev.keelson.agent.linux.systemd;

import org.jspecify.annotations.NullMarked;
