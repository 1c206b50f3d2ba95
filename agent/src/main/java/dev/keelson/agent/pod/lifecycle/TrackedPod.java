package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.resize.PodResize;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Instant;

/** The state of a pod in {@link PodLifecycle}, which a runtime extends. The worker of {@link Loop} owns it. */
public abstract class TrackedPod {
  final PodResize resize;

  Pod pod;
  PodRun run;

  /** The status that was reported last, or was there when the pod was first seen. */
  PodStatus reported;

  /** Whether the API may have a condition of a resize, which each report must then remove or renew. */
  boolean wasResized;

  /** Whether the status in the API has been overwritten since the last report. */
  boolean overwritten;

  /** Whether the deletion of the pod's object has been requested. */
  boolean removed;

  /** When the pod gets its next tick; {@link Instant#MAX} for never. */
  Instant wakeAt = Instant.MAX;

  protected TrackedPod(Pod pod, PodRun run) {
    this.pod = pod;
    this.run = run;
    this.resize = new PodResize(pod);
    this.reported = pod.status();
  }

  /** Returns the pod's object, but with the size that the node has allocated. It is never changed in place. */
  public final Pod pod() {
    return pod;
  }

  /** Returns the pod with its current status, whether or not it has been written to the API. */
  public final Pod current() {
    return pod.copy().setStatus(reported);
  }

  public final PodRun run() {
    return run;
  }

  public final PodResize resize() {
    return resize;
  }

  public final long generation() {
    return pod.metadata().generation();
  }

  public final String uid() {
    return pod.uid();
  }
}
