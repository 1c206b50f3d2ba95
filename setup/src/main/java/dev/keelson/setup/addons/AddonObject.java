package dev.keelson.setup.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.apply.Location;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import java.util.stream.IntStream;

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
      var status = DaemonSet.of(body).status();
      return hasRolledOut(status.observedGeneration(), status.desiredNumberScheduled(),
          IntStream.of(status.updatedNumberScheduled(), status.numberAvailable()));
    }
    if (id().is("apps", "Deployment") || id().is("apps", "StatefulSet")) {
      var workload = Deployment.of(body); // a StatefulSet has these fields too
      var status = workload.status();
      return hasRolledOut(status.observedGeneration(), workload.spec().replicas().orElse(0),
          IntStream.of(status.replicas(), status.updatedReplicas(), status.availableReplicas()));
    }
    return true;
  }

  private boolean hasRolledOut(long observedGeneration, int wanted, IntStream counts) {
    return wanted > 0 && observedGeneration >= Metadata.generation(body) && counts.allMatch(count -> count == wanted);
  }
}
