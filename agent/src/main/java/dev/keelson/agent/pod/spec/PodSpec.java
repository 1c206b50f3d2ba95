package dev.keelson.agent.pod.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The specification of a pod.
 *
 * @param containers init containers first and ephemeral ones last, each in the pod's order
 * @param lifeMax {@code activeDeadlineSeconds}
 * @param deleting whether it is being deleted
 * @param grace how long its containers have to end
 */
public record PodSpec(
    String namespace, String name, String uid, List<ContainerSpec> containers, RestartPolicy restartPolicy,
    Optional<Duration> lifeMax, boolean hostNetwork, boolean deleting, Duration grace) {
  /** Kubernetes' default grace period. */
  static final Duration GRACE_USUAL = Duration.ofSeconds(30);

  public PodSpec {
    containers = List.copyOf(containers);
  }

  /** Of a pod as the API has it. */
  public static PodSpec of(ObjectNode pod) {
    var metadata = pod.path("metadata");
    var spec = pod.path("spec");
    var containers = new ArrayList<ContainerSpec>();
    spec.path("initContainers").forEach(each -> containers.add(ContainerSpec.init(each)));
    spec.path("containers").forEach(each -> containers.add(ContainerSpec.main(each)));
    spec.path("ephemeralContainers").forEach(each -> containers.add(ContainerSpec.ephemeral(each)));
    return new PodSpec(Metadata.namespace(pod), Metadata.name(pod), Metadata.uid(pod), containers,
        RestartPolicy.of(spec.path("restartPolicy").asText()),
        seconds(spec.path("activeDeadlineSeconds")), spec.path("hostNetwork").asBoolean(false),
        Metadata.isDeleting(pod), grace(metadata, spec));
  }

  /** Whether the policy of every main container is Never. Their rules may still restart them. */
  public boolean runsOnce() {
    return containers.stream().filter(each -> each.role() == ContainerRole.MAIN)
        .allMatch(each -> each.restartPolicy(restartPolicy) == RestartPolicy.NEVER);
  }

  /** Whether a container has a rule with the action RestartAllContainers. */
  public boolean mayRestartAll() {
    for (var container : containers) {
      for (var rule : container.json().path("restartPolicyRules")) {
        if (RestartAction.of(rule) == RestartAction.RESTART_ALL_CONTAINERS) {
          return true;
        }
      }
    }
    return false;
  }

  private static Duration grace(JsonNode metadata, JsonNode spec) {
    return seconds(metadata.path("deletionGracePeriodSeconds"))
        .or(() -> seconds(spec.path("terminationGracePeriodSeconds")))
        .orElse(GRACE_USUAL);
  }

  /** The API accepts any number, but Duration and Instant do not. */
  private static Optional<Duration> seconds(JsonNode number) {
    return number.isNumber()
        ? Optional.of(Duration.ofSeconds(Math.clamp(number.asLong(), 0, Integer.MAX_VALUE))) : Optional.empty();
  }
}
