package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.types.resource.v1.Counter;
import dev.keelson.orchestrator.types.resource.v1.Device;
import dev.keelson.orchestrator.types.resource.v1.DeviceAttribute;
import dev.keelson.orchestrator.types.resource.v1.ResourceSliceSpec;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.Map;

/** A device of a ResourceSlice. Compared by identity, so that it is a cheap key for the results of selectors. */
public final class PoolDevice {
  private final DeviceId id;
  private final Device fields;
  private final NodeScope reach;
  private final Map<Supply, Quantity> counters = new HashMap<>();

  PoolDevice(ResourceSliceSpec slice, Device fields) {
    this.id = new DeviceId(slice.driver(), slice.pool().name(), fields.name());
    this.fields = fields;
    this.reach = slice.perDeviceNodeSelection().orElse(false)
        ? NodeScope.of(fields.nodeName(), fields.nodeSelector()) : NodeScope.of(slice.nodeName(), slice.nodeSelector());
    fields.consumesCounters().forEach(set -> counters.putAll(counters(slice, set.counterSet(), set.counters())));
  }

  /** The counters of a counter set, or what a device consumes of it. */
  static Map<Supply, Quantity> counters(ResourceSliceSpec slice, String name, Map<String, Counter> set) {
    var owner = new DeviceId(slice.driver(), slice.pool().name(), name);
    var counters = new HashMap<Supply, Quantity>();
    set.forEach((counter, amount) -> counters.put(new Supply(owner, true, counter), amount.value()));
    return counters;
  }

  /** Returns what the device consumes of its pool's counter sets while it is allocated. */
  Map<Supply, Quantity> counters() {
    return counters;
  }

  public DeviceId id() {
    return id;
  }

  public Device fields() {
    return fields;
  }

  public NodeScope reach() {
    return reach;
  }

  public boolean isShareable() {
    return fields.allowMultipleAllocations().orElse(false);
  }

  /** Returns an attribute by its fully qualified name. A slice may omit the domain if it is the driver's name. */
  public DeviceAttribute attribute(String name) {
    var attributes = fields.attributes();
    return attributes.containsKey(name) || !name.startsWith(id.driver() + "/")
        ? attributes.getOrZero(name) : attributes.getOrZero(name.substring(id.driver().length() + 1));
  }
}
