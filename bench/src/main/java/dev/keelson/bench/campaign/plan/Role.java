package dev.keelson.bench.campaign.plan;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Selects the machine {@code a} of an episode, at the time when the episode begins. */
public enum Role {
  /** Leads the store. */
  LEADER,
  /** A server that does not lead the store. */
  FOLLOWER,
  /** Announces the load balancer address of the spread Deployment. */
  HOLDER,
  /** Runs the pod of the Deployment with one replica. */
  SINGLE,
  /** Runs the fenced pod. */
  FENCED,
  M1,
  M2;

  static Role ofKeyword(String keyword) {
    return Arrays.stream(values()).filter(role -> role.keyword().equals(keyword)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown role '" + keyword + "'; choose from "
            + Arrays.stream(values()).map(Role::keyword).collect(Collectors.joining(", "))));
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
