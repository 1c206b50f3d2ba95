package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Executes {@link AdoptionPlan}: writes the owner references of children. Thread-safe. */
public final class Adoption<T extends ApiObject> {
  private final ApiClient client;
  private final ObjectType<?> owners;
  private final ObjectType<T> children;

  public Adoption(ApiClient client, ObjectType<?> owners, ObjectType<T> children) {
    this.client = client;
    this.owners = owners;
    this.children = children;
  }

  /**
   * Returns the candidates that belong to the owner afterwards.
   *
   * @param owner the cached owner; it is read again before any adoption, because children of a deleted owner would be
   *     garbage-collected
   * @throws Refusal if a child could not be changed; earlier changes remain
   */
  public List<T> claim(ApiObject owner, LabelSelector selector, Collection<T> candidates) {
    var claims = AdoptionPlan.of(owner, selector, candidates);
    for (var child : claims.releasable()) {
      release(child, owner);
    }
    if (claims.adoptable().isEmpty()) {
      return claims.kept();
    }
    var claimed = new ArrayList<>(claims.kept());
    if (mayAdopt(owner)) {
      claims.adoptable().forEach(child -> adopt(child, owner, claimed));
    }
    return claimed;
  }

  private boolean mayAdopt(ApiObject owner) {
    var current = client.get(owners, ObjectKey.of(owner));
    return current.uid().equals(owner.uid()) && !current.isDeleting();
  }

  private void adopt(T child, ApiObject owner, List<T> claimed) {
    try {
      claimed.add(client.patch(children, ObjectKey.of(child),
          Patch.strategic(AdoptionPlan.adoptionPatch(child, owner))));
    } catch (Refusal refusal) {
      ignoreDeleted(refusal);
    }
  }

  private void release(T child, ApiObject owner) {
    try {
      client.patch(children, ObjectKey.of(child), Patch.strategic(AdoptionPlan.releasePatch(child, owner)));
    } catch (Refusal refusal) {
      ignoreDeleted(refusal);
    }
  }

  /** Ignores a deleted child. INVALID means that its name now belongs to an object with another UID. */
  private static void ignoreDeleted(Refusal refusal) {
    if (refusal.reason() != Reason.NOT_FOUND && refusal.reason() != Reason.INVALID) {
      throw refusal;
    }
  }
}
