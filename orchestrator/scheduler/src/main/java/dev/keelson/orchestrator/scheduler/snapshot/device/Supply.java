package dev.keelson.orchestrator.scheduler.snapshot.device;

/**
 * Identifies an amount that allocations draw on.
 *
 * @param owner the device that has the capacity, or the counter set that has the counter
 */
public record Supply(DeviceId owner, boolean counter, String name) {}
