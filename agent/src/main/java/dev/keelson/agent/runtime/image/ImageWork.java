package dev.keelson.agent.runtime.image;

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
import java.util.function.Consumer;

/** Pulls the images of containers. Blocks. */
public final class ImageWork {
  private final Cri cri;
  private final PullCredentials credentials;
  private final InstantSource clock;

  public ImageWork(Cri cri, PullCredentials credentials, InstantSource clock) {
    this.cri = cri;
    this.credentials = credentials;
    this.clock = clock;
  }

  public void fetch(ObjectNode pod, ContainerSpec container, Consumer<Signal> signals) throws InterruptedException {
    var name = container.name();
    var objection = ImageName.objection(container.image());
    if (objection.isPresent()) {
      signals.accept(new Signal.PullFailed(name, "InvalidImageName", objection.get()));
      return;
    }
    try {
      boolean here = cri.images().find(container.image()).isPresent();
      if (here && !container.pullPolicy().equals("Always")) {
        signals.accept(new Signal.ImagePulled(name, Optional.empty()));
      } else if (container.pullPolicy().equals("Never")) {
        signals.accept(new Signal.PullFailed(name, "ErrImageNeverPull",
            "Container image \"" + container.image() + "\" is not present with pull policy of Never"));
      } else {
        pull(pod, container, signals);
      }
    } catch (CriFailure failed) {
      signals.accept(new Signal.PullFailed(name, "ImageInspectError",
          "Failed to inspect image \"" + container.image() + "\": " + failed.textWithCode()));
    }
  }

  private void pull(ObjectNode pod, ContainerSpec container, Consumer<Signal> signals) throws InterruptedException {
    signals.accept(new Signal.PullStarted(container.name()));
    var began = clock.instant();
    try {
      pull(container.image(), credentials.of(pod, container.image()));
      var time = Duration.between(began, clock.instant());
      long bytes = cri.images().find(container.image()).map(Image::getSize).orElse(0L);
      signals.accept(new Signal.ImagePulled(container.name(), Optional.of(new Signal.Pull(time, bytes))));
    } catch (CriFailure failed) {
      signals.accept(new Signal.PullFailed(container.name(), "ErrImagePull", failed.textWithCode()));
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
