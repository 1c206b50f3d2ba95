package dev.keelson.agent.runtime.image;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.ImageVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Pulls the images of containers and of the image volumes that they mount. Blocks the calling pod thread. */
public final class ImagePuller {
  private final Cri cri;
  private final Pulls pulls;
  private final InstantSource clock;

  public ImagePuller(Cri cri, Pulls pulls, InstantSource clock) {
    this.cri = cri;
    this.pulls = pulls;
    this.clock = clock;
  }

  /** An image is not available; {@code reason} is for the container's status. */
  private static final class PullFailure extends Exception {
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
   * Makes all images of a container available, and signals the result.
   *
   * @param volumeImages the ids of the images that the pod was allowed to mount; new ones are added. Not their tags,
   *     which the pull of another pod may move to a private image.
   * @param events gets the reason and message of the pod's events about the images of volumes
   */
  public void fetch(Pod pod, ContainerSpec container, Set<String> volumeImages, Consumer<Signal> signals,
      BiConsumer<String, String> events) throws InterruptedException {
    var lastImageId = imageOfLastRun(pod, container);
    for (var source : volumes(pod, container)) {
      var image = source.reference();
      try {
        var pull = ensure(pod, image, source.pullPolicy().orElse(PullPolicy.IF_NOT_PRESENT),
            present -> volumeImages.contains(present.getId()), allowed -> volumeImages.add(allowed.getId()),
            () -> events.accept("Pulling", "Pulling image \"" + image + "\""));
        events.accept("Pulled", Signal.Pull.describe(image, pull));
      } catch (PullFailure failed) {
        signals.accept(failed.signal(container, Optional.of(image)));
        return;
      }
    }
    try {
      signals.accept(new Signal.ImagePulled(container.name(), ensure(pod, container.image(), container.pullPolicy(),
          image -> image.getId().equals(lastImageId) || image.getRepoDigestsList().contains(lastImageId), _ -> { },
          () -> signals.accept(new Signal.PullStarted(container.name())))));
    } catch (PullFailure failed) {
      signals.accept(failed.signal(container, Optional.empty()));
    }
  }

  /** Returns the {@code imageID} in the container's status; empty if it has never run. */
  private static String imageOfLastRun(Pod pod, ContainerSpec container) {
    return pod.status().initContainerStatuses().find(container.name())
        .or(() -> pod.status().containerStatuses().find(container.name())).map(ContainerStatus::imageID).orElse("");
  }

  /** Returns the ids of the images that the pod's containers have as volumes. */
  public static List<String> mountedImages(String podUid, Collection<Container> containers) {
    return containers.stream().filter(each -> each.getLabelsOrDefault(Labels.POD_UID, "").equals(podUid))
        .flatMap(each -> Stream.of(each.getAnnotationsOrDefault(Labels.VOLUME_IMAGES, "").split(",", -1))).toList();
  }

  private static List<ImageVolumeSource> volumes(Pod pod, ContainerSpec container) {
    var mounted = container.definition().volumeMounts();
    return pod.spec().volumes().stream()
        .filter(volume -> volume.hasImage() && mounted.find(volume.name()).isPresent())
        .map(Volume::image).distinct().toList();
  }

  /**
   * Pulls an image as its policy requires. Returns empty if no pull was needed.
   *
   * @param usedBefore such an image is not verified again: a restart must not depend on the registry or on a Secret
   */
  private Optional<Signal.Pull> ensure(Pod pod, String image, PullPolicy policy, Predicate<Image> usedBefore,
      Consumer<Image> allowed, Runnable pulling) throws PullFailure, InterruptedException {
    var objection = ImageName.validationError(image);
    if (objection.isPresent()) {
      throw new PullFailure("InvalidImageName", objection.get());
    }
    var present = policy == PullPolicy.ALWAYS ? Optional.<Image>empty() : usable(pod, image, usedBefore);
    if (present.isPresent()) {
      allowed.accept(present.get());
      return Optional.empty();
    }
    if (policy == PullPolicy.NEVER) {
      throw new PullFailure(
          "ErrImageNeverPull", "Container image \"" + image + "\" is not present with pull policy of Never");
    }
    pulling.run();
    var began = clock.instant();
    try {
      var pulled = pulls.pull(pod, image);
      allowed.accept(pulled);
      return Optional.of(new Signal.Pull(Duration.between(began, clock.instant()), pulled.getSize()));
    } catch (CriFailure failed) {
      throw new PullFailure("ErrImagePull", failed.textWithCode());
    } catch (IOException failed) {
      throw new PullFailure("ErrImagePull", "failed to record the pull: " + failed);
    }
  }

  private Optional<Image> usable(Pod pod, String name, Predicate<Image> usedBefore)
      throws PullFailure, InterruptedException {
    try {
      var image = cri.images().find(name);
      return image.isPresent() && (usedBefore.test(image.get()) || pulls.mayUse(pod, name, image.get()))
          ? image : Optional.empty();
    } catch (CriFailure | IOException failed) {
      throw new PullFailure("ImageInspectError", "Failed to inspect image \"" + name + "\": "
          + (failed instanceof CriFailure refused ? refused.textWithCode() : failed));
    }
  }
}
