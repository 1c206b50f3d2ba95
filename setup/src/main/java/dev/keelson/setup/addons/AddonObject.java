package dev.keelson.setup.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.apply.Location;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.object.Metadata;
import java.util.stream.Stream;

/** An object of an add-on, as the cluster has it. */
record AddonObject(Location location, ObjectNode body) {
  ObjectId id() {
    return location.id();
  }

  boolean isDeleting() {
    return Metadata.isDeleting(body);
  }

  /** A workload is ready when its rollout is complete, and any other object as soon as it exists. */
  boolean isReady() {
    if (id().is("apps", "DaemonSet")) {
      return hasRolledOut("/status/desiredNumberScheduled", "updatedNumberScheduled", "numberAvailable");
    }
    return !(id().is("apps", "Deployment") || id().is("apps", "StatefulSet"))
        || hasRolledOut("/spec/replicas", "replicas", "updatedReplicas", "availableReplicas");
  }

  private boolean hasRolledOut(String wantedPath, String... counts) {
    var status = body.path("status");
    int wanted = body.at(wantedPath).asInt();
    return wanted > 0 && status.path("observedGeneration").asLong() >= Metadata.generation(body)
        && Stream.of(counts).allMatch(count -> status.path(count).asInt() == wanted);
  }
}
