/**
 * Detects dead machines for {@code --failover=fast}. Every server runs a
 * {@link dev.keelson.orchestrator.controller.machine.MachineMonitor}, so a new leader already has the evidence. Each
 * machine has a worker, and a detector with a lock of its own.
 *
 * <p>Must not know: pods, or which server leads.
 */
@NullMarked
package dev.keelson.orchestrator.controller.machine;

import org.jspecify.annotations.NullMarked;
