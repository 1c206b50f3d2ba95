package dev.keelson.orchestrator.object;

/** The labels that tie an EndpointSlice to its Service and its author. */
public final class SliceLabels {
  public static final String SERVICE_NAME = "kubernetes.io/service-name";
  public static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
  /** The value of {@link #MANAGED_BY} in the slices that follow a Service's selector. */
  public static final String CONTROLLER = "endpointslice-controller.k8s.io";

  private SliceLabels() {}
}
