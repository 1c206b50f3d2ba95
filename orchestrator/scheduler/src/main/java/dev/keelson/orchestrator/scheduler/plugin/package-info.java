/**
 * The interfaces of scheduler plugins: filters reject nodes, and scores rank the remaining ones.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.plugin.Filter} and
 * {@link dev.keelson.orchestrator.scheduler.plugin.Score}; the packages below contain the plugins by topic. To add one,
 * put its class there and a row into {@code profile.Plugin}. Plugins are immutable, so the worker "scheduler" and
 * requests for explanations share them.
 *
 * <p>Must not know: queues, clients, the clock, random numbers.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin;

import org.jspecify.annotations.NullMarked;
