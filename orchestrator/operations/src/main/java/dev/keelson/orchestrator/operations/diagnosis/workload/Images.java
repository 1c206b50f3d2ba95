package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.util.Optional;
import java.util.regex.Pattern;

/** Diagnoses images that a node cannot pull. */
final class Images {
  private static final Pattern DENIED = Pattern.compile(
      "(?i)unauthorized|403 forbidden|access denied|denied:|authorization failed|authentication required|basic auth");
  private static final Pattern NOT_FOUND = Pattern.compile("(?i): not found|404 not found|(manifest|name) unknown");

  private Images() {}

  static Optional<Finding> of(ExaminedContainer container) {
    var pod = container.in();
    var waiting = container.status().state().waiting();
    // The image of a volume fails in the status of the container that mounts it.
    var image = pod.pod().spec().volumes().stream().map(volume -> volume.image().reference())
        .filter(name -> !name.isEmpty() && waiting.message().contains(name)).findFirst()
        .orElse(container.spec().image());
    return switch (waiting.reason()) {
      case "InvalidImageName" -> Optional.of(pod.specError("InvalidImageName",
          "The image name \"" + image + "\" is not valid.", "Write it as registry/name:tag, with a lowercase name,"));
      case "ErrImageNeverPull" -> Optional.of(pod.specError("ImageNeverPull",
          "The image " + image + " is not on the node, and the imagePullPolicy is Never.",
          "Import the image on the nodes, or correct the image or the policy"));
      case "ErrImagePull", "ImagePullBackOff" ->
          Optional.of(failedPull(pod, image, Phrases.after("ErrImagePull: ", waiting.message())));
      // During each further attempt, the status is that of a new container.
      case "ContainerCreating", "PodInitializing" -> container.latestEvent("Failed", "pull image \"" + image + "\"")
          .filter(_ -> container.latestEvent("Pulled", image).isEmpty())
          .map(event -> failedPull(pod, image, Phrases.after("\": ", event.message())));
      default -> Optional.empty();
    };
  }

  private static Finding failedPull(ExaminedPod pod, String image, String message) {
    if (NOT_FOUND.matcher(message).find() && !message.contains("platform")) {
      return pod.specError("ImageNotFound", "The image " + image + " does not exist in its registry.",
          "Push the image, or correct its name or tag");
    }
    var secrets = pod.pod().spec().imagePullSecrets().stream().filter(secret -> !secret.name().isEmpty())
        .map(secret -> Ref.of(Secret.TYPE, pod.pod().namespace(), secret.name())).toList();
    for (var secret : secrets) {
      if (pod.facts().isMissing(Secret.TYPE, secret.namespace(), secret.name())) {
        return pod.specError("MissingPullSecret",
            "The image " + image + " cannot be pulled, and the pull " + secret + " does not exist.",
            "Create " + secret + ", or correct imagePullSecrets").relatedTo(secret).suspecting(secret);
      }
    }
    if (DENIED.matcher(message).find()) {
      return pod.specError("ImagePullDenied",
          "The registry denies access to the image " + image + ", which is private or does not exist.",
          secrets.isEmpty() ? "Correct the image's name or add imagePullSecrets"
              : "Check the credentials in " + secrets.getFirst() + ", or correct the image's name")
          .relatedTo(secrets).suspecting(secrets);
    }
    // The runtime wraps the cause in several errors, each of which quotes the image or its URL.
    return pod.specError("ImagePullFailed",
        Phrases.withMessage("The image " + image + " cannot be pulled", message.replaceFirst("(?s)^.*\": ", "")),
        "Check that the node can reach the registry, or correct the image's name");
  }
}
