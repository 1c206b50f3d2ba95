package dev.keelson.orchestrator.controller.pods;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Decides which children an owner keeps, adopts and releases: it adopts those that it selects and nobody owns, and
 * releases those that it no longer selects (kubernetes' ControllerRefManager). {@link Adoption} executes the result.
 *
 * @param kept the owner's children that match its selector
 * @param adoptable the orphans that match the selector
 * @param releasable the owner's children that no longer match
 */
public record AdoptionPlan<T extends ApiObject>(List<T> kept, List<T> adoptable, List<T> releasable) {
  public AdoptionPlan {
    kept = List.copyOf(kept);
    adoptable = List.copyOf(adoptable);
    releasable = List.copyOf(releasable);
  }

  /**
   * Classifies the candidates, skipping children of other owners. An owner that is being deleted neither adopts nor
   * releases, because the garbage collector handles its children.
   */
  public static <T extends ApiObject> AdoptionPlan<T> of(ApiObject owner, LabelSelector selector,
      Collection<T> candidates) {
    var kept = new ArrayList<T>();
    var adoptable = new ArrayList<T>();
    var releasable = new ArrayList<T>();
    boolean mayChange = !owner.isDeleting();
    for (var child : candidates) {
      var controller = OwnerReferences.controllerUid(child);
      boolean selected = selector.matches(child.metadata().labels());
      if (controller.equals(owner.uid())) {
        if (selected) {
          kept.add(child);
        } else if (mayChange) {
          releasable.add(child);
        }
      } else if (controller.isEmpty() && selected && mayChange && isAdoptable(child, owner)) {
        adoptable.add(child);
      }
    }
    return new AdoptionPlan<>(kept, adoptable, releasable);
  }

  private static boolean isAdoptable(ApiObject child, ApiObject owner) {
    return !child.isDeleting() && child.namespace().equals(owner.namespace());
  }

  /** Returns a strategic merge patch that adds the owner reference, with the child's UID as a precondition. */
  static ApiObject adoptionPatch(ApiObject child, ApiObject owner) {
    return patch(child, OwnerReferences.controlledBy(owner));
  }

  /** Returns a strategic merge patch that removes the owner reference. */
  static ApiObject releasePatch(ApiObject child, ApiObject owner) {
    var deletion = OwnerReference.of(JsonNodeFactory.instance.objectNode().put("$patch", "delete"));
    return patch(child, deletion.setUid(owner.uid()));
  }

  private static ApiObject patch(ApiObject child, OwnerReference reference) {
    var patch = ApiObject.of(JsonNodeFactory.instance.objectNode());
    patch.editMetadata().setUid(child.uid()).editOwnerReferences().add(reference);
    return patch;
  }
}
