package dev.keelson.orchestrator.scheduler.snapshot.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.Map;

/** A device of a ResourceSlice. Compared by identity, so that it is a cheap key for the results of selectors. */
public final class Device {
  private final DeviceId id;
  private final JsonNode fields;
  private final Reach reach;
  private final Map<Supply, Quantity> counters = new HashMap<>();

  /** {@code spec} is that of its slice. */
  Device(JsonNode spec, JsonNode fields) {
    this.id = new DeviceId(spec.path("driver").asText(), spec.path("pool").path("name").asText(),
        fields.path("name").asText());
    this.fields = fields;
    this.reach = Reach.of(spec.path("perDeviceNodeSelection").asBoolean() ? fields : spec);
    fields.path("consumesCounters").forEach(set ->
        counters(spec, set.path("counterSet").asText(), set).forEach(counters::put));
  }

  /** The counters of a counter set, or what a device consumes of it. */
  static Map<Supply, Quantity> counters(JsonNode spec, String name, JsonNode set) {
    var owner = new DeviceId(spec.path("driver").asText(), spec.path("pool").path("name").asText(), name);
    var counters = new HashMap<Supply, Quantity>();
    set.path("counters").forEachEntry((counter, amount) ->
        counters.put(new Supply(owner, true, counter), Quantity.parse(amount.path("value").asText())));
    return counters;
  }

  /** What it takes from its pool's counter sets while it is allocated. */
  Map<Supply, Quantity> counters() {
    return counters;
  }

  public DeviceId id() {
    return id;
  }

  /** As in its slice. */
  public JsonNode fields() {
    return fields;
  }

  public Reach reach() {
    return reach;
  }

  public boolean isShareable() {
    return fields.path("allowMultipleAllocations").asBoolean();
  }

  /** Missing if it has none of this fully qualified name. The driver's own attributes need no domain. */
  public JsonNode attribute(String name) {
    var attributes = fields.path("attributes");
    return attributes.has(name) || !name.startsWith(id.driver() + "/")
        ? attributes.path(name) : attributes.path(name.substring(id.driver().length() + 1));
  }
}
