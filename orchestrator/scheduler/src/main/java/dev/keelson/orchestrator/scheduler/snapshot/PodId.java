package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.Map;
import java.util.Optional;

/** The uid, name and labels of a pod. */
public record PodId(String namespace, String name, String uid, Map<String, String> labels, Optional<Owner> owner) {
  public record Owner(String apiVersion, String kind, String name, String uid) {}

  /** Returns {@code namespace/name}. */
  public String path() {
    return namespace + "/" + name;
  }
}
