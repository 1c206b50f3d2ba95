package dev.keelson.orchestrator.table;

import java.util.ArrayList;

/** The columns of the kinds of dynamic resource allocation. */
public final class DeviceColumns {
  /** Of DeviceClasses and ResourceClaimTemplates. */
  public static final Tables NAME_AND_AGE = Tables.of(Column.NAME, Column.AGE);
  public static final Tables RESOURCE_CLAIM =
      Tables.of(Column.NAME, Column.text("State", DeviceColumns::state), Column.AGE);
  public static final Tables RESOURCE_SLICE = Tables.of(
      Column.NAME,
      Column.field("Node", "", "spec", "nodeName"),
      Column.field("Driver", "", "spec", "driver"),
      Column.field("Pool", "", "spec", "pool", "name"),
      Column.AGE);

  private DeviceColumns() {}

  private static String state(Row claim) {
    var states = new ArrayList<String>();
    if (!claim.text("metadata", "deletionTimestamp").isEmpty()) {
      states.add("deleted");
    }
    if (claim.at("status", "allocation").isObject()) {
      states.add(claim.at("status", "reservedFor").isEmpty() ? "allocated" : "allocated,reserved");
    }
    return states.isEmpty() ? "pending" : String.join(",", states);
  }
}
