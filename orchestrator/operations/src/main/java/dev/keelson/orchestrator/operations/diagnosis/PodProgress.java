package dev.keelson.orchestrator.operations.diagnosis;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.scheduler.explain.Explanation;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStateTerminated;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains a pod that the scheduler is done with, from its status and events. */
final class PodProgress {
  private static final Set<String> SETUP_EVENTS = Set.of("FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox",
      "FailedCreatePodContainer", "NetworkNotReady", "Pulling", "Pulled", "SuccessfulAttachVolume", "FailedMapVolume");

  private final Pod pod;
  private final PodStatus status;
  private final List<Event> events;
  private final Target own;
  private final Target node;

  private PodProgress(Pod pod, List<Event> events) {
    this.pod = pod;
    this.status = pod.status();
    this.events = events;
    this.own = new Target("Pod", pod.namespace(), pod.name());
    this.node = new Target("Node", "", pod.spec().nodeName());
  }

  static Explanation explain(Pod pod, List<Event> events) {
    var progress = new PodProgress(pod, events);
    return progress.ending().or(progress::failing).or(progress::initializing).or(progress::creating)
        .orElseGet(progress::running);
  }

  private Optional<Explanation> ending() {
    if (pod.isDeleting()) {
      var finalizers = pod.metadata().finalizers();
      return Optional.of(of(State.WAITING, "This pod is being deleted", finalizers.isEmpty()
          ? "It is removed when its node has stopped its containers."
          : "It is removed when these finalizers are done: " + String.join(", ", finalizers) + "."));
    }
    return switch (status.phase()) {
      case SUCCEEDED -> Optional.of(of(State.FINE, "This pod has completed", "All containers exited with code 0."));
      case FAILED -> Optional.of(of(State.BLOCKED, "This pod has failed",
          status.hasMessage() ? status.message() : containers()
              .filter(container -> container.state().terminated().exitCode() != 0).findFirst()
              .map(container -> exit(container, container.state().terminated())).orElse(""),
          Remedy.of("Read the pod's logs and events. A failed pod is not restarted; create a new one.")));
      default -> Optional.empty();
    };
  }

  private Stream<ContainerStatus> containers() {
    return Stream.concat(status.initContainerStatuses().stream(), status.containerStatuses().stream());
  }

  private Optional<Explanation> failing() {
    return containers().flatMap(container -> failing(container).stream()).findFirst();
  }

  private Optional<Explanation> failing(ContainerStatus container) {
    var waiting = container.state().waiting();
    var message = waiting.message();
    var name = container.name();
    // Between two back-offs, a crashing container is reported as terminated.
    var terminated = container.state().terminated();
    if (terminated.exitCode() != 0) {
      return Optional.of(crashing(container, terminated));
    }
    return Optional.ofNullable(switch (waiting.reason()) {
      case "", "ContainerCreating", "PodInitializing" -> null;
      case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull" ->
          of(State.BLOCKED, "The image " + container.image() + " cannot be pulled", message,
              Remedy.of("Check the image's name and tag, the pod's imagePullSecrets, and that " + node.name()
                  + " can reach the registry.", own));
      case "CrashLoopBackOff" -> crashing(container, container.lastState().terminated());
      case "CreateContainerConfigError" -> of(State.BLOCKED, "Container " + name + " cannot be configured", message,
          Remedy.of("Create the ConfigMap, Secret or key that is missing, or correct the container's settings.", own));
      default -> of(State.BLOCKED, "Container " + name + " cannot be started", message,
          Remedy.of("Check the container's command, mounts and security context.", own));
    });
  }

  private Explanation crashing(ContainerStatus container, ContainerStateTerminated terminated) {
    var name = container.name();
    var isInit = pod.spec().initContainers().find(name).isPresent();
    int restarts = container.restartCount();
    return of(State.BLOCKED,
        (isInit ? "Init container " : "Container ") + name + (restarts == 0 ? " has failed" : " keeps exiting"),
        exit(container, terminated) + " Restarts: " + restarts + ".",
        terminated.reason().equals("OOMKilled")
            ? Remedy.of("Raise the container's memory limit, or make it use less memory.", own)
            : Remedy.of("Read the container's logs, and check its command.", own));
  }

  private static String exit(ContainerStatus container, ContainerStateTerminated terminated) {
    return "Container " + container.name() + " exited with code " + terminated.exitCode()
        + " (" + (terminated.hasReason() ? terminated.reason() : "no reason given") + ").";
  }

  /** A sidecar keeps running, and counts as done once it has started. */
  private Optional<Explanation> initializing() {
    var sidecars = pod.spec().initContainers().stream().filter(Containers::isSidecar).map(Container::name).toList();
    return status.initContainerStatuses().stream().filter(each -> each.state().hasRunning())
        .filter(each -> !(sidecars.contains(each.name()) && each.started().orElse(false)))
        .findFirst().map(each -> of(State.WAITING, "Init container " + each.name() + " is still running",
            "The other containers start when it is done.", Remedy.of("Read its logs to see what it is waiting for.")));
  }

  private Optional<Explanation> creating() {
    if (status.phase() != PodPhase.PENDING) {
      return Optional.empty();
    }
    var event = latest(SETUP_EVENTS);
    var message = event.message();
    return Optional.of(switch (event.reason()) {
      case "FailedAttachVolume" -> of(State.BLOCKED, "A volume cannot be attached to " + node.name(), message,
          message.startsWith("Multi-Attach")
              ? Remedy.of("Stop the pods that use the volume on the other node. If that node is dead, power it off"
                  + " and give it the taint node.kubernetes.io/out-of-service.")
              : Remedy.of("Check that the controller of the volume's CSI driver is running, and read its logs."));
      case "FailedMount", "FailedMapVolume" -> of(State.BLOCKED, "A volume cannot be mounted", message,
          Remedy.of("Create the ConfigMap, Secret or volume that is missing, or correct the pod's volumes.", own));
      case "FailedCreatePodSandBox", "FailedCreatePodContainer", "NetworkNotReady" ->
          of(State.BLOCKED, node.name() + " cannot set up this pod", message,
              Remedy.of("Check the node's conditions, its container runtime and its pod network.", node));
      case "Pulling" -> of(State.WAITING, node.name() + " is pulling an image", message);
      default -> containers().findAny().isPresent()
          ? of(State.WAITING, node.name() + " is starting this pod", "It prepares volumes, network and images.")
          : of(State.WAITING, node.name() + " has not reported on this pod yet", "The pod is assigned to this node.",
              Remedy.of("If this lasts, check that the node exists and is ready.", node));
    });
  }

  private Explanation running() {
    var ready = status.condition("Ready").orElse(PodCondition.ABSENT);
    if (ready.isTrue()) {
      return of(State.FINE, "This pod is running and ready", "It runs on " + node.name() + ".");
    }
    var cause = ready.message();
    var unhealthy = latest(Set.of("Unhealthy"));
    return status.containerStatuses().stream().allMatch(ContainerStatus::ready)
        ? of(State.WAITING, "This pod is running, but is not ready", cause,
            Remedy.of("Check the pod's sidecars and readiness gates, and that its node is ready.", node))
        : of(State.WAITING, "This pod is running, but is not ready",
            unhealthy.hasMessage() ? unhealthy.message() : cause,
            Remedy.of("Check its startup and readiness probes. Services send it no traffic until they pass.", own));
  }

  /** Times have a resolution of one second; within one, the later name is the later event. */
  private Event latest(Set<String> reasons) {
    return events.stream().filter(event -> reasons.contains(event.reason()))
        .max(Comparator.comparing(Event::lastTimestampText).thenComparing(Event::name)).orElse(Event.ABSENT);
  }

  private static Explanation of(State state, String headline, String detail, Remedy... remedies) {
    return Explanation.of(state, headline, detail.isEmpty() ? List.of() : List.of(detail), List.of(remedies));
  }
}
