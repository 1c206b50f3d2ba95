package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.types.core.v1.Pod;

/** Computes the host name of a pod. */
public final class HostName {
  /** The limit of Linux. */
  private static final int CHARS_MAX = 63;

  private HostName() {}

  /** Returns the host name, or an empty string for a hostNetwork pod, which uses its node's name. */
  public static String of(Pod pod) {
    return pod.spec().hostNetwork() ? "" : ownName(pod);
  }

  /** Like {@link #of(Pod)}, but returns the fully qualified name if {@code setHostnameAsFQDN} is set. */
  public static String of(Pod pod, String domain) {
    var name = of(pod);
    var qualified = fqdn(pod, domain);
    boolean wantsFqdn = pod.spec().setHostnameAsFQDN().orElse(false);
    return wantsFqdn && !name.isEmpty() && !qualified.isEmpty() ? qualified : name;
  }

  /** Returns {@code name.subdomain.namespace.svc.domain}; empty for a pod without a subdomain, or with an override. */
  static String fqdn(Pod pod, String domain) {
    var subdomain = pod.spec().subdomain();
    return subdomain.isEmpty() || !override(pod).isEmpty() ? ""
        : ownName(pod) + "." + subdomain + "." + pod.namespace() + ".svc." + domain;
  }

  private static String override(Pod pod) {
    return pod.spec().hostnameOverride().orElse("");
  }

  static String ownName(Pod pod) {
    var name = !override(pod).isEmpty() ? override(pod) : pod.spec().hostname();
    var whole = name.isEmpty() ? pod.name() : name;
    return whole.length() <= CHARS_MAX ? whole : whole.substring(0, CHARS_MAX).replaceAll("[-.]+$", "");
  }
}
