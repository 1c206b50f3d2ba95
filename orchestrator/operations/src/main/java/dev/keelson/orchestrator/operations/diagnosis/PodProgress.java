package dev.keelson.orchestrator.operations.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.scheduler.explain.Explanation;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.status.Remedy;
import dev.keelson.orchestrator.status.Remedy.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains a pod that the scheduler is done with, from its status and events. */
final class PodProgress {
  private static final Set<String> SETUP_EVENTS = Set.of("FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox",
      "FailedCreatePodContainer", "NetworkNotReady", "Pulling", "Pulled", "SuccessfulAttachVolume", "FailedMapVolume");

  private final ObjectNode pod;
  private final JsonNode status;
  private final List<ObjectNode> events;
  private final Target own;
  private final Target node;

  private PodProgress(ObjectNode pod, List<ObjectNode> events) {
    this.pod = pod;
    this.status = pod.path("status");
    this.events = events;
    this.own = new Target("Pod", Metadata.namespace(pod), Metadata.name(pod));
    this.node = new Target("Node", "", pod.path("spec").path("nodeName").asText(""));
  }

  static Explanation explain(ObjectNode pod, List<ObjectNode> events) {
    var progress = new PodProgress(pod, events);
    return progress.ending().or(progress::failing).or(progress::initializing).or(progress::creating)
        .orElseGet(progress::running);
  }

  private Optional<Explanation> ending() {
    if (Metadata.isDeleting(pod)) {
      var finalizers = Metadata.finalizers(pod);
      return Optional.of(of(State.WAITING, "This pod is being deleted", finalizers.isEmpty()
          ? "It is removed when its node has stopped its containers."
          : "It is removed when these finalizers are done: " + String.join(", ", finalizers) + "."));
    }
    return switch (PodPhase.of(pod)) {
      case "Succeeded" -> Optional.of(of(State.FINE, "This pod has completed", "All containers exited with code 0."));
      case "Failed" -> Optional.of(of(State.BLOCKED, "This pod has failed", status.path("message").asText(containers()
          .filter(container -> container.path("state").path("terminated").path("exitCode").asInt(0) != 0).findFirst()
          .map(container -> exit(container, container.path("state").path("terminated"))).orElse("")),
          Remedy.of("Read the pod's logs and events. A failed pod is not restarted; create a new one.")));
      default -> Optional.empty();
    };
  }

  private Stream<JsonNode> containers() {
    return Stream.of("initContainerStatuses", "containerStatuses").flatMap(field -> status.path(field).valueStream());
  }

  private Optional<Explanation> failing() {
    return containers().flatMap(container -> failing(container).stream()).findFirst();
  }

  private Optional<Explanation> failing(JsonNode container) {
    var waiting = container.path("state").path("waiting");
    var message = waiting.path("message").asText("");
    var name = container.path("name").asText();
    // Between two back-offs, a crashing container is reported as terminated.
    var terminated = container.path("state").path("terminated");
    if (terminated.path("exitCode").asInt(0) != 0) {
      return Optional.of(crashing(container, terminated));
    }
    return Optional.ofNullable(switch (waiting.path("reason").asText("")) {
      case "", "ContainerCreating", "PodInitializing" -> null;
      case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull" ->
          of(State.BLOCKED, "The image " + container.path("image").asText() + " cannot be pulled", message,
              Remedy.of("Check the image's name and tag, the pod's imagePullSecrets, and that " + node.name()
                  + " can reach the registry.", own));
      case "CrashLoopBackOff" -> crashing(container, container.path("lastState").path("terminated"));
      case "CreateContainerConfigError" -> of(State.BLOCKED, "Container " + name + " cannot be configured", message,
          Remedy.of("Create the ConfigMap, Secret or key that is missing, or correct the container's settings.", own));
      default -> of(State.BLOCKED, "Container " + name + " cannot be started", message,
          Remedy.of("Check the container's command, mounts and security context.", own));
    });
  }

  private Explanation crashing(JsonNode container, JsonNode terminated) {
    var name = container.path("name").asText();
    var isInit = Containers.initial(pod.path("spec")).stream().anyMatch(each -> Containers.name(each).equals(name));
    int restarts = container.path("restartCount").asInt();
    return of(State.BLOCKED,
        (isInit ? "Init container " : "Container ") + name + (restarts == 0 ? " has failed" : " keeps exiting"),
        exit(container, terminated) + " Restarts: " + restarts + ".",
        terminated.path("reason").asText("").equals("OOMKilled")
            ? Remedy.of("Raise the container's memory limit, or make it use less memory.", own)
            : Remedy.of("Read the container's logs, and check its command.", own));
  }

  private static String exit(JsonNode container, JsonNode terminated) {
    return "Container " + container.path("name").asText() + " exited with code " + terminated.path("exitCode").asInt()
        + " (" + terminated.path("reason").asText("no reason given") + ").";
  }

  /** A sidecar keeps running, and counts as done once it has started. */
  private Optional<Explanation> initializing() {
    var sidecars = Containers.initial(pod.path("spec")).stream()
        .filter(each -> each.path("restartPolicy").asText("").equals("Always")).map(Containers::name).toList();
    return status.path("initContainerStatuses").valueStream().filter(each -> each.path("state").has("running"))
        .filter(each -> !(sidecars.contains(each.path("name").asText()) && each.path("started").asBoolean(false)))
        .findFirst().map(each -> of(State.WAITING, "Init container " + each.path("name").asText() + " is still running",
            "The other containers start when it is done.", Remedy.of("Read its logs to see what it is waiting for.")));
  }

  private Optional<Explanation> creating() {
    if (!PodPhase.of(pod).equals("Pending")) {
      return Optional.empty();
    }
    var event = latest(SETUP_EVENTS);
    var message = event.path("message").asText("");
    return Optional.of(switch (event.path("reason").asText("")) {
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
    var ready = status.path("conditions").valueStream().filter(each -> each.path("type").asText().equals("Ready"))
        .findFirst().orElse(MissingNode.getInstance());
    if (ready.path("status").asText("").equals("True")) {
      return of(State.FINE, "This pod is running and ready", "It runs on " + node.name() + ".");
    }
    var cause = ready.path("message").asText("");
    return status.path("containerStatuses").valueStream().allMatch(each -> each.path("ready").asBoolean(false))
        ? of(State.WAITING, "This pod is running, but is not ready", cause,
            Remedy.of("Check the pod's sidecars and readiness gates, and that its node is ready.", node))
        : of(State.WAITING, "This pod is running, but is not ready",
            latest(Set.of("Unhealthy")).path("message").asText(cause),
            Remedy.of("Check its startup and readiness probes. Services send it no traffic until they pass.", own));
  }

  /** Times have a resolution of one second; within one, the later name is the later event. */
  private JsonNode latest(Set<String> reasons) {
    return events.stream().filter(event -> reasons.contains(event.path("reason").asText("")))
        .max(Comparator.comparing((ObjectNode event) -> event.path("lastTimestamp").asText(""))
            .thenComparing(Metadata::name)).map(JsonNode.class::cast).orElse(MissingNode.getInstance());
  }

  private static Explanation of(State state, String headline, String detail, Remedy... remedies) {
    return Explanation.of(state, headline, detail.isEmpty() ? List.of() : List.of(detail), List.of(remedies));
  }
}
