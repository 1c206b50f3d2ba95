package dev.keelson.agent.pod.environment;

import java.util.List;

/** Where a pod and its node are, the usual address first; none while that is not known. */
public record Addresses(List<String> pod, List<String> host) {
  /** For what is written before a pod has an address. */
  public static final Addresses UNKNOWN = new Addresses(List.of(), List.of());

  public Addresses {
    pod = List.copyOf(pod);
    host = List.copyOf(host);
  }
}
