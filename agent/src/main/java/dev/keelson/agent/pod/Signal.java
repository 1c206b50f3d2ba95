package dev.keelson.agent.pod;

import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.base.GoDuration;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An event for {@link PodStateMachine}. */
public sealed interface Signal {
  /** The pod's object has changed; also sent when it is being deleted. */
  record SpecChanged(RunSpec spec) implements Signal {}

  record SandboxCreated(List<String> addresses) implements Signal {
    public SandboxCreated {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * These containers have been running in the sandbox since before the agent started, although the pod's status does
   * not show them: it may be out of date, and a static pod has none.
   */
  record ContainersFound(Set<String> names) implements Signal {
    public ContainersFound {
      names = Set.copyOf(names);
    }
  }

  /** The image is not on the node, and the runtime has begun to pull it. */
  record PullStarted(String container) implements Signal {}

  /** The image is present; {@code pull} is empty if no pull was needed. */
  record ImagePulled(String container, Optional<Pull> pull) implements Signal {}

  /** How long a pull took, and the size of the image. */
  record Pull(Duration time, long imageBytes) {
    /** Returns the message of the event {@code Pulled}. */
    public static String describe(String image, Optional<Pull> pull) {
      return pull.map(done -> "Successfully pulled image \"%s\" in %s (%<s including waiting). Image size: %d bytes."
          .formatted(image, GoDuration.format(done.time.truncatedTo(ChronoUnit.MILLIS)), done.imageBytes))
          .orElseGet(() -> "Container image \"" + image + "\" already present on machine");
    }
  }

  /**
   * The pull failed.
   *
   * @param reason the reason in the status: {@code ErrImagePull}, {@code InvalidImageName} ...
   * @param volumeImage present if it was the image of a volume, not the container's own
   */
  record PullFailed(String container, String reason, String message, Optional<String> volumeImage) implements Signal {
    public PullFailed(String container, String reason, String message) {
      this(container, reason, message, Optional.empty());
    }
  }

  record Started(String container, Instance instance) implements Signal {}

  /**
   * The container could not be started.
   *
   * @param reason the reason in the status: {@code CreateContainerConfigError}, {@code CreateContainerError} or
   *     {@code RunContainerError}
   * @param instance present if it was created, so that it has an id and a log
   */
  record StartFailed(String container, String reason, String message, Optional<Instance> instance) implements Signal {
    public StartFailed(String container, String reason, String message) {
      this(container, reason, message, Optional.empty());
    }
  }

  /** The container's process runs, and its postStart hook begins. The container counts as running after the hook. */
  record PostStartBegan(String container) implements Signal {}

  /** The container ran, but its postStart hook failed, so it was stopped. Sent instead of {@link Started}. */
  record PostStartFailed(String container, String message, Instance instance, ContainerExit end) implements Signal {}

  /** A container that is older than this agent was created from this image, as the pod's spec named it then. */
  record ImageFound(String container, String image) implements Signal {}

  /** The pod was resized, and the container's {@code resizePolicy} requires a restart. */
  record ResizeNeedsRestart(String container) implements Signal {}

  /** The container exited or was stopped. Also sent for a container that no longer exists. */
  record Exited(String container, ContainerExit end) implements Signal {}

  /** The startup probe has passed. A container without one counts as started as soon as it runs. */
  record StartupProbePassed(String container) implements Signal {}

  /** The result of the container's readiness probe. */
  record Probed(String container, boolean ready) implements Signal {}

  /**
   * A probe has reached its failure threshold.
   *
   * @param probe {@code liveness} or {@code startup}
   * @param message the probe's last output
   * @param grace the probe's own grace period, if it has one
   */
  record ProbeFailed(String container, String probe, String message, Optional<Duration> grace) implements Signal {}

  /** The sandbox is gone or broken; its containers may still be running. */
  record SandboxLost() implements Signal {}

  /** The result of {@link Action.RemoveSandbox}: nothing of the pod is left. */
  record SandboxRemoved() implements Signal {}

  /**
   * The node rejects the pod ({@code OutOfcpu} ...) or evicts it ({@code Evicted}).
   *
   * @param graceMax limits the pod's own grace period
   */
  record PodRejected(String reason, String message, Duration graceMax) implements Signal {
    /** The reason of a pod that makes room for a critical one. */
    public static final String PREEMPTING = "Preempting";

    public PodRejected(String reason, String message) {
      this(reason, message, Duration.ZERO);
    }
  }

  /** The machine is shutting down. The pod gets its own grace period, but at most {@code graceMax}. */
  record NodeShutdown(Duration graceMax) implements Signal {}

  /** Time has passed. */
  record Tick() implements Signal {}
}
