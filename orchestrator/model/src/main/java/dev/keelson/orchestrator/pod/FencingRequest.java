package dev.keelson.orchestrator.pod;

/** How a pod requests fencing. */
public final class FencingRequest {
  /** The value {@code "true"} requests it. The annotation cannot change once the pod has a node. */
  public static final String ANNOTATION = "keelson.dev/fencing";

  private FencingRequest() {}
}
