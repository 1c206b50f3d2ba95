package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.value.Times;
import java.time.InstantSource;
import java.util.stream.Stream;

/** Sets {@code timeAdded} of the taints in a ResourceSlice, from which tolerations count. It cannot be disabled. */
public final class DeviceTaintTimes implements Mutator {
  private static final String TIME = "timeAdded";

  private final InstantSource clock;

  public DeviceTaintTimes(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void mutate(Review review) {
    if (review.subject().is("resource.k8s.io", "resourceslices") && review.object().isPresent()) {
      var old = review.old().map(slice -> slice.at("/spec/devices")).orElse(MissingNode.getInstance());
      review.object().get().at("/spec/devices").forEach(device -> complete(device, old));
    }
  }

  /** A taint that the device had before keeps its time: else each update would postpone evictions. */
  private void complete(JsonNode device, JsonNode oldDevices) {
    for (var each : device.path("taints")) {
      if (each instanceof ObjectNode taint && !taint.hasNonNull(TIME)) {
        taint.put(TIME, oldDevices.valueStream().filter(old -> old.path("name").equals(device.path("name")))
            .flatMap(old -> old.path("taints").valueStream())
            .filter(old -> Stream.of("key", "value", "effect").allMatch(key -> old.path(key).equals(taint.path(key))))
            .findFirst().map(old -> old.path(TIME).textValue()).orElseGet(() -> Times.seconds(clock.instant())));
      }
    }
  }
}
