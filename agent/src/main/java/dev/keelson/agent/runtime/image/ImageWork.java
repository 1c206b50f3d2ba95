package dev.keelson.agent.runtime.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Pulls the images of containers and of the image volumes that they mount. Blocks. */
public final class ImageWork {
  private final Cri cri;
  private final PullCredentials credentials;
  private final InstantSource clock;

  public ImageWork(Cri cri, PullCredentials credentials, InstantSource clock) {
    this.cri = cri;
    this.credentials = credentials;
    this.clock = clock;
  }

  /** An image is not available; {@code reason} is for the container's status. */
  private static final class PullFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final String reason;

    PullFailure(String reason, String message) {
      super(message);
      this.reason = reason;
    }

    Signal signal(ContainerSpec container, Optional<String> volumeImage) {
      return new Signal.PullFailed(container.name(), reason, String.valueOf(getMessage()), volumeImage);
    }
  }

  /**
   * Makes all of them available, and signals the result.
   *
   * @param events gets the reason and message of the pod's events about the images of volumes
   */
  public void fetch(ObjectNode pod, ContainerSpec container, Consumer<Signal> signals,
      BiConsumer<String, String> events) throws InterruptedException {
    for (var source : volumes(pod, container)) {
      var image = source.path("reference").asText();
      try {
        var pull = ensure(pod, image, source.path("pullPolicy").asText("IfNotPresent"),
            () -> events.accept("Pulling", "Pulling image \"" + image + "\""));
        events.accept("Pulled", Signal.Pull.describe(image, pull));
      } catch (PullFailure failed) {
        signals.accept(failed.signal(container, Optional.of(image)));
        return;
      }
    }
    try {
      signals.accept(new Signal.ImagePulled(container.name(), ensure(pod, container.image(), container.pullPolicy(),
          () -> signals.accept(new Signal.PullStarted(container.name())))));
    } catch (PullFailure failed) {
      signals.accept(failed.signal(container, Optional.empty()));
    }
  }

  /** The sources of the image volumes that the container mounts. */
  private static List<JsonNode> volumes(ObjectNode pod, ContainerSpec container) {
    var mounted = container.json().path("volumeMounts").findValuesAsText("name");
    return pod.path("spec").path("volumes").valueStream()
        .filter(volume -> volume.hasNonNull("image") && mounted.contains(volume.path("name").asText()))
        .map(volume -> volume.path("image")).distinct().toList();
  }

  /** Empty if no pull was needed. */
  private Optional<Signal.Pull> ensure(ObjectNode pod, String image, String policy, Runnable pulling)
      throws PullFailure, InterruptedException {
    var objection = ImageName.objection(image);
    if (objection.isPresent()) {
      throw new PullFailure("InvalidImageName", objection.get());
    }
    if (isPresent(image) && !policy.equals("Always")) {
      return Optional.empty();
    }
    if (policy.equals("Never")) {
      throw new PullFailure(
          "ErrImageNeverPull", "Container image \"" + image + "\" is not present with pull policy of Never");
    }
    pulling.run();
    var began = clock.instant();
    try {
      pull(image, credentials.of(pod, image));
      var time = Duration.between(began, clock.instant());
      return Optional.of(new Signal.Pull(time, cri.images().find(image).map(Image::getSize).orElse(0L)));
    } catch (CriFailure failed) {
      throw new PullFailure("ErrImagePull", failed.textWithCode());
    }
  }

  private boolean isPresent(String image) throws PullFailure {
    try {
      return cri.images().find(image).isPresent();
    } catch (CriFailure failed) {
      throw new PullFailure("ImageInspectError", "Failed to inspect image \"" + image + "\": " + failed.textWithCode());
    }
  }

  /** With one after another, until the registry takes one. */
  private void pull(String image, List<AuthConfig> known) throws CriFailure {
    for (int i = 0; i < known.size() - 1; i++) {
      try {
        cri.images().pull(image, Optional.of(known.get(i)));
        return;
      } catch (CriFailure refused) {
        // The next one may be right.
      }
    }
    cri.images().pull(image, known.isEmpty() ? Optional.empty() : Optional.of(known.getLast()));
  }
}
