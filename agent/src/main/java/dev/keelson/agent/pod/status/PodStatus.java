package dev.keelson.agent.pod.status;

import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.Stage.Cause.Verdict;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Writes the {@code status} of a pod, without the fields that others write. */
public final class PodStatus {
  private PodStatus() {}

  /**
   * Of a run.
   *
   * @param pod as the API has it, for its generation and its readiness gates
   * @param before what was reported before: conditions keep their times where nothing has changed
   * @param hostAddresses the node's
   */
  public static ObjectNode of(PodRun run, JsonNode pod, JsonNode before, List<String> hostAddresses, Instant now) {
    var status = JsonNodeFactory.instance.objectNode();
    status.put("phase", run.phase().text());
    long generation = pod.path("metadata").path("generation").asLong();
    if (generation > 0) {
      status.put("observedGeneration", generation);
    }
    if (run.stage() instanceof Ended(Verdict(var reason, var message), _)) {
      status.put("reason", reason).put("message", message);
    }
    if (run.isStillborn()) {
      return status.put("startTime", Times.seconds(run.startTime()));
    }
    status.set("conditions", new PodConditions(run, pod, before, now).all());
    addresses(status, "hostIP", hostAddresses);
    addresses(status, "podIP", run.addresses());
    if (run.stage() instanceof Suspended && run.addresses().isEmpty()) {
      // The address is released, and the next agent concludes from its absence that the pod needs a sandbox.
      status.putNull("podIP").putNull("podIPs");
    }
    status.put("startTime", Times.seconds(run.startTime()));
    containers(status, "initContainerStatuses", run.inits(), run);
    containers(status, "containerStatuses", run.mains().sorted(comparing(ContainerRun::name)), run);
    containers(status, "ephemeralContainerStatuses", run.ephemerals().sorted(comparing(ContainerRun::name)), run);
    return status;
  }

  private static void containers(ObjectNode status, String field, Stream<ContainerRun> containers, PodRun run) {
    var statuses = containers.map(each -> ContainerStatus.of(each, run)).toList();
    if (!statuses.isEmpty()) {
      status.putArray(field).addAll(statuses);
    }
  }

  private static void addresses(ObjectNode status, String field, List<String> addresses) {
    if (!addresses.isEmpty()) {
      status.put(field, addresses.getFirst());
      var all = status.putArray(field + "s");
      addresses.forEach(address -> all.addObject().put("ip", address));
    }
  }
}
