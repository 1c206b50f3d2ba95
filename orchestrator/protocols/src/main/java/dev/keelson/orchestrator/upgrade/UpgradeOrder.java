package dev.keelson.orchestrator.upgrade;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.value.RecordJson;

/**
 * What an administrator's plan requires of one machine.
 *
 * @param id new for each attempt; a machine carries out an order once
 * @param size the package's size in bytes
 * @param rollback whether to return to the version that the machine has kept, which needs no package
 * @param install false to only fetch and check the package
 */
public record UpgradeOrder(
    String id, String version, String sha256, long size, PackageKind kind, boolean rollback, boolean install,
    SignedChecksums signed) {
  /** Where an agent reads its order. */
  public static final String PATH = "/keelson/v1/upgrade-order";

  public UpgradeOrder {
    signed = requireNonNullElse(signed, SignedChecksums.NONE);
  }

  /** Returns the MiB that a machine lacks for the package, two unpacked copies of it, and the saved version. */
  public static long missingMebibytes(long packageBytes, long freeBytes) {
    return Math.ceilDiv(Math.max(0, 6 * packageBytes - freeBytes), 1 << 20);
  }

  public static UpgradeOrder of(JsonNode json) {
    return RecordJson.read(json, UpgradeOrder.class);
  }

  public ObjectNode toJson() {
    return RecordJson.write(this);
  }

  /** The package; a rollback has none. */
  SharedFile file() {
    return new SharedFile(sha256, size);
  }

  public UpgradeOrder toInstall() {
    return new UpgradeOrder(id, version, sha256, size, kind, rollback, true, signed);
  }
}
