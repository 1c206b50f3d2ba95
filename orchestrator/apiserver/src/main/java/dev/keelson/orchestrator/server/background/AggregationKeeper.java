package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.aggregate.Aggregator;
import dev.keelson.orchestrator.aggregate.Availability;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.types.apiregistration.v1.APIService;

/** Updates the aggregator and the availability check when APIServices change. Runs on their watch's worker. */
public record AggregationKeeper(Aggregator aggregator, Availability availability) implements Observer {
  public static final String GROUP = "apiregistration.k8s.io";
  public static final String PLURAL = "apiservices";

  /** Checks availability unless only the status changed; otherwise servers that disagree would write forever. */
  @Override
  public void put(ObjectNode service) {
    if (aggregator.put(APIService.of(service))) {
      availability.onServicesChanged();
    } else {
      availability.onStatusChanged(APIService.of(service));
    }
  }

  @Override
  public void remove(ObjectNode service) {
    aggregator.remove(APIService.of(service));
    availability.onServicesChanged();
  }
}
