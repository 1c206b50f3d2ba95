package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.resource.v1.Device;
import dev.keelson.orchestrator.types.resource.v1.DeviceTaint;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.time.InstantSource;
import java.util.List;

/** Sets {@code timeAdded} of the taints in a ResourceSlice, from which tolerations count. It cannot be disabled. */
public final class DeviceTaintTimes implements Mutator {
  private final InstantSource clock;

  public DeviceTaintTimes(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void mutate(Review review) {
    if (review.subject().is(ResourceSlice.TYPE) && review.object().isPresent()) {
      var old = review.old(ResourceSlice.TYPE).orElse(ResourceSlice.ABSENT).spec().devices();
      review.object(ResourceSlice.TYPE).get().spec().devices().forEach(device -> setTaintTimes(device, old));
    }
  }

  /** A taint that the device had before keeps its time, or each update would postpone evictions. */
  private void setTaintTimes(Device device, List<Device> oldDevices) {
    for (var taint : device.taints()) {
      if (!taint.hasTimeAdded()) {
        taint.setTimeAdded(oldDevices.stream().filter(old -> old.name().equals(device.name()))
            .flatMap(old -> old.taints().stream())
            .filter(old -> old.key().equals(taint.key()) && old.value().equals(taint.value())
                && old.effectText().equals(taint.effectText()))
            .findFirst().flatMap(DeviceTaint::timeAdded).orElseGet(clock::instant));
      }
    }
  }
}
