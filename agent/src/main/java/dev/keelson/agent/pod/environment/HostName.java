package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;

/** Computes the host name of a pod. */
public final class HostName {
  /** Linux takes no longer one. */
  private static final int CHARS_MAX = 63;

  private HostName() {}

  /** Of a pod; empty for one on its node's network, which has its node's name. */
  public static String of(ObjectNode pod) {
    var spec = pod.path("spec");
    return spec.path("hostNetwork").asBoolean(false) ? "" : ofItsOwn(pod);
  }

  /** As {@link #of}, with the domain after it where {@code setHostnameAsFQDN} asks for that. */
  public static String of(ObjectNode pod, String domain) {
    var name = of(pod);
    var full = full(pod, domain);
    boolean asked = pod.path("spec").path("setHostnameAsFQDN").asBoolean(false);
    return asked && !name.isEmpty() && !full.isEmpty() ? full : name;
  }

  /** {@code name.subdomain.namespace.svc.domain}; empty for a pod without a subdomain, or with an override. */
  static String full(ObjectNode pod, String domain) {
    var subdomain = pod.path("spec").path("subdomain").asText("");
    return subdomain.isEmpty() || !override(pod).isEmpty() ? ""
        : ofItsOwn(pod) + "." + subdomain + "." + Metadata.namespace(pod) + ".svc." + domain;
  }

  private static String override(ObjectNode pod) {
    return pod.path("spec").path("hostnameOverride").asText("");
  }

  static String ofItsOwn(ObjectNode pod) {
    var name = !override(pod).isEmpty() ? override(pod) : pod.path("spec").path("hostname").asText("");
    var whole = name.isEmpty() ? Metadata.name(pod) : name;
    return whole.length() <= CHARS_MAX ? whole : whole.substring(0, CHARS_MAX).replaceAll("[-.]+$", "");
  }
}
