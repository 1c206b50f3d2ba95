package dev.keelson.agent.pod.spec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The specification of one container.
 *
 * @param pullPolicy {@code Always}, {@code IfNotPresent} or {@code Never}
 * @param json all of it, for the runtime; never changed
 */
public record ContainerSpec(String name, String image, String pullPolicy, ContainerRole role, JsonNode json) {
  static ContainerSpec init(JsonNode spec) {
    return of(spec, spec.path("restartPolicy").asText().equals("Always") ? ContainerRole.SIDECAR : ContainerRole.INIT);
  }

  static ContainerSpec main(JsonNode spec) {
    return of(spec, ContainerRole.MAIN);
  }

  public static ContainerSpec ephemeral(JsonNode spec) {
    return of(spec, ContainerRole.EPHEMERAL);
  }

  private static ContainerSpec of(JsonNode spec, ContainerRole role) {
    return new ContainerSpec(spec.path("name").asText(), spec.path("image").asText(),
        spec.path("imagePullPolicy").asText("IfNotPresent"), role, spec);
  }

  /** The container's own policy, or else the pod's. */
  public RestartPolicy restartPolicy(RestartPolicy ofPod) {
    var own = json.path("restartPolicy").asText("");
    return own.isEmpty() ? ofPod : RestartPolicy.of(own);
  }

  /** The action of the first of the container's {@code restartPolicyRules} that matches. */
  public Optional<RestartAction> rule(int exitCode) {
    for (var rule : json.path("restartPolicyRules")) {
      var codes = rule.path("exitCodes");
      boolean listed = codes.path("values").valueStream().anyMatch(code -> code.asInt() == exitCode);
      if (codes.path("operator").asText().equals(listed ? "In" : "NotIn")) {
        return Optional.of(RestartAction.of(rule));
      }
    }
    return Optional.empty();
  }

  /** A rule comes before the policy, but does not repeat an init container that has succeeded. */
  public RestartAction onExit(int exitCode, RestartPolicy ofPod) {
    boolean completed = role == ContainerRole.INIT && exitCode == 0;
    return rule(exitCode).filter(action -> !completed || action == RestartAction.RESTART_ALL_CONTAINERS).orElseGet(
        () -> role.startsAgain(exitCode, restartPolicy(ofPod)) ? RestartAction.RESTART : RestartAction.NONE);
  }

  public boolean startsAgain(int exitCode, RestartPolicy ofPod) {
    return onExit(exitCode, ofPod) != RestartAction.NONE;
  }

  /** Where events say that they are about this container. */
  public String fieldPath() {
    return switch (role) {
      case INIT, SIDECAR -> "spec.initContainers{";
      case MAIN -> "spec.containers{";
      case EPHEMERAL -> "spec.ephemeralContainers{";
    } + name + "}";
  }
}
