package dev.keelson.agent.pod.environment;

import java.util.List;

/** The IP addresses of a pod and of its node, the primary first; empty while they are unknown. */
public record Addresses(List<String> pod, List<String> host) {
  /** Used for files that are written before the pod has an address. */
  public static final Addresses UNKNOWN = new Addresses(List.of(), List.of());

  public Addresses {
    pod = List.copyOf(pod);
    host = List.copyOf(host);
  }
}
