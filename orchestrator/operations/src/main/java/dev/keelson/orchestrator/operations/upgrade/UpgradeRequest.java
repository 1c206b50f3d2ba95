package dev.keelson.orchestrator.operations.upgrade;

import java.util.List;

/**
 * Asks a server to plan an upgrade, and to start it.
 *
 * @param id chosen by the client, so that it can repeat the request
 * @param packages none for a rollback
 */
public record UpgradeRequest(String id, List<OfferedPackage> packages, boolean rollback, boolean dryRun) {}
