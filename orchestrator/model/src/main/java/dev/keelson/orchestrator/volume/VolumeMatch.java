package dev.keelson.orchestrator.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the existing volumes that fit a claim (kubernetes' FindMatchingVolume). */
public final class VolumeMatch {
  private VolumeMatch() {}

  /** The volume that was reserved for the claim, if it is large enough and has the right attributes class. */
  public static Optional<ObjectNode> setAside(ClaimView claim, Collection<ObjectNode> volumes) {
    return volumes.stream().filter(volume -> !Metadata.isDeleting(volume))
        .filter(volume -> new VolumeView(volume).isFor(claim))
        .filter(volume -> new VolumeView(volume).capacity().compareTo(claim.requested()) >= 0)
        .filter(volume -> new VolumeView(volume).hasAttributesOf(claim))
        .findFirst();
  }

  /** The available volumes that fit, the smallest first, so that larger ones remain for claims that need them. */
  public static List<ObjectNode> free(ClaimView claim, Collection<ObjectNode> volumes) {
    var selector = LabelSelector.of(claim.object().path("spec").path("selector"));
    return volumes.stream()
        .filter(volume -> !Metadata.isDeleting(volume) && new VolumeView(volume).isFree())
        .filter(volume -> new VolumeView(volume).phase().equals("Available"))
        .filter(volume -> new VolumeView(volume).mismatch(claim).isEmpty())
        .filter(volume -> selector.matches(volume.path("metadata").path("labels")))
        .sorted(Comparator.comparing((ObjectNode volume) -> new VolumeView(volume).capacity())
            .thenComparing(Metadata::name))
        .toList();
  }
}
