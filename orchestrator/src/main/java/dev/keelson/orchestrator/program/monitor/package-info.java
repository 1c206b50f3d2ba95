/**
 * The ports of {@code keelson controllers} and {@code keelson scheduler}, with their health, metrics and configuration.
 *
 * <p>Start at {@link dev.keelson.orchestrator.program.monitor.MonitorFlags}. A request that needs authorization gets
 * its own thread, and an informer follows the CAs for client certificates.
 *
 * <p>Must not know: what the program does.
 */
@NullMarked
package dev.keelson.orchestrator.program.monitor;

import org.jspecify.annotations.NullMarked;
