package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.util.ArrayList;

/** The columns of the kinds of dynamic resource allocation. */
public final class DeviceColumns {
  /** The table of DeviceClasses and ResourceClaimTemplates. */
  public static final TableConverter NAME_AND_AGE = Columns.named(ApiObject::of).age().table();
  public static final TableConverter RESOURCE_CLAIM = Columns.named(ResourceClaim::of)
      .text("State", DeviceColumns::state)
      .age().table();
  public static final TableConverter RESOURCE_SLICE = Columns.named(ResourceSlice::of)
      .text("Node", slice -> slice.spec().nodeName().orElse(""))
      .text("Driver", slice -> slice.spec().driver())
      .text("Pool", slice -> slice.spec().pool().name())
      .age().table();

  private DeviceColumns() {}

  private static String state(ResourceClaim claim) {
    var states = new ArrayList<String>();
    if (claim.isDeleting()) {
      states.add("deleted");
    }
    if (claim.status().allocation().isPresent()) {
      states.add(claim.status().reservedFor().isEmpty() ? "allocated" : "allocated,reserved");
    }
    return states.isEmpty() ? "pending" : String.join(",", states);
  }
}
