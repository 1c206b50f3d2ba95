package dev.keelson.orchestrator.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.RecordJson;

/**
 * What a machine reports about its installation and its latest order.
 *
 * @param machine the same for the server and the agent of a machine, until it reboots
 * @param obstacle why the machine cannot be upgraded, or empty
 * @param switchedOff whether {@link #SWITCH} exists
 * @param message the current step, or why the order has failed and which version is installed now
 */
public record MachineReport(String machine, Installed installed, String obstacle, boolean switchedOff, String orderId,
    State state, String message) {
  /** A machine with this file refuses all orders. */
  public static final String SWITCH = "/etc/keelson/no-upgrade";

  public enum State {
    NONE,
    STAGING,
    STAGED,
    /** Includes the wait for health, and the rollback after a failure. */
    INSTALLING,
    DONE,
    FAILED
  }

  /**
   * The installed package.
   *
   * @param freeBytes without the disk's reserve, so it may be negative
   * @param previousVersion what a rollback would install, or empty
   */
  public record Installed(
      String version, String arch, PackageKind kind, String prefix, long freeBytes, String previousVersion) {}

  public static MachineReport of(JsonNode json) {
    return RecordJson.read(json, MachineReport.class);
  }

  public ObjectNode toJson() {
    return RecordJson.write(this);
  }

  public String version() {
    return installed.version();
  }

  public String arch() {
    return installed.arch();
  }

  public PackageKind kind() {
    return installed.kind();
  }

  public long freeBytes() {
    return installed.freeBytes();
  }

  public String previousVersion() {
    return installed.previousVersion();
  }

  MachineReport with(String order, State reached, String text) {
    return new MachineReport(machine, installed, obstacle, switchedOff, order, reached, text);
  }
}
