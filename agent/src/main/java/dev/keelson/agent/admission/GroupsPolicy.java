package dev.keelson.agent.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import java.util.Optional;

/** Rejects {@code supplementalGroupsPolicy: Strict} where the runtime would add the image's groups all the same. */
public final class GroupsPolicy {
  public static final String UNSUPPORTED = "SupplementalGroupsPolicy=Strict is not supported in this node";

  private GroupsPolicy() {}

  public static boolean isStrict(JsonNode pod) {
    return pod.at("/spec/securityContext/supplementalGroupsPolicy").asText("").equals("Strict");
  }

  /** Empty if the pod does not need the feature, or the runtime has it. */
  public static Optional<Refusal> refusal(boolean supported, JsonNode pod) {
    return supported || !isStrict(pod) ? Optional.empty()
        : Optional.of(new Refusal("SupplementalGroupsPolicyNotSupported", UNSUPPORTED));
  }
}
