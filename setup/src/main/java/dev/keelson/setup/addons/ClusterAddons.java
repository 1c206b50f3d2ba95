package dev.keelson.setup.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Enables and disables the add-ons of one cluster. An operation that was interrupted can be repeated. */
public final class ClusterAddons {
  private static final Duration POLL = Duration.ofMillis(500);

  public enum State {
    DISABLED,
    /** Only the namespace and the claims exist. */
    DISABLED_WITH_DATA,
    /** Objects are missing or being deleted, or pods are not available. */
    NOT_READY,
    ENABLED
  }

  private final ApiClient client;
  private final InstantSource clock;

  public ClusterAddons(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  public State state(Addon addon) {
    var owned = owned(addon);
    if (owned.stream().allMatch(AddonObject::holdsData)) {
      boolean hasData = owned.stream().anyMatch(object -> object.isClaim() && !Metadata.isDeleting(object.body()));
      return hasData ? State.DISABLED_WITH_DATA : State.DISABLED;
    }
    boolean isReady = owned.size() == addon.objects().size()
        && owned.stream().allMatch(object -> object.isReady() && !Metadata.isDeleting(object.body()));
    return isReady ? State.ENABLED : State.NOT_READY;
  }

  /** Applies the manifest, and waits until the pods are available. */
  public void enable(Addon addon, Duration timeout) throws InterruptedException {
    var deadline = clock.instant().plus(timeout);
    for (var object : existing(addon)) {
      if (!addon.owns(object.body())) {
        throw new UserError(object + " exists and does not belong to the add-on " + addon.name()
            + "; delete it if you no longer need it, and run the command again");
      }
    }
    // An object that is being deleted would accept the manifest, and then disappear.
    awaitDeletions(addon, deadline);
    apply(addon);
    if (!await(deadline, () -> state(addon) == State.ENABLED)) {
      throw new UserError("the add-on " + addon.name() + " is installed, but not ready after " + timeout.toSeconds()
          + " s" + podProblem(addon).map(problem -> " (" + problem + ")").orElse("") + "; its pods need the images "
          + String.join(", ", addon.images()) + "; see \"kubectl -n " + addon.namespace() + " get events\"");
    }
  }

  /** If the server rejects an object, those that this call has created are deleted again. */
  private void apply(Addon addon) {
    var created = new ArrayList<AddonObject>();
    for (var object : addon.objects()) {
      boolean isNew = find(object).isEmpty();
      try {
        var applied = new AddonObject(object.type(), client.patch(object.type(), object.key(),
            new Patch("application/apply-patch+yaml", object.body(), "", "fieldManager=keelson-addons&force=true")));
        if (isNew) {
          created.add(applied);
        }
        // A claim gets the default class only when it is created, so this one would stay Pending.
        if (isNew && applied.isClaim() && !applied.body().path("spec").has("storageClassName")) {
          delete(created);
          throw new UserError("cannot enable " + addon.name() + ": the cluster has no default storage class; add a"
              + " node, which creates the class \"local\", or mark another class as the default");
        }
      } catch (Refusal refusal) {
        if (refusal.reason() != Reason.INVALID && refusal.reason() != Reason.FORBIDDEN) {
          throw refusal;
        }
        delete(created);
        throw new UserError("cannot enable " + addon.name() + ": " + refusal.text()
            + "; correct this and run the command again", refusal);
      }
    }
  }

  /**
   * Deletes the objects of an add-on, and waits until they and their pods are gone.
   *
   * @param wipe whether to delete its claims and its namespace too
   */
  public void disable(Addon addon, boolean wipe, Duration timeout) throws InterruptedException {
    var deadline = clock.instant().plus(timeout);
    delete(owned(addon).stream().filter(object -> wipe || !object.holdsData()).toList());
    awaitDeletions(addon, deadline);
  }

  private void delete(List<AddonObject> objects) {
    for (var object : objects.reversed()) {
      if (!Metadata.isDeleting(object.body())) {
        client.deleteIfThere(object.type(), object.key(), Deletion.foreground().ifUid(Metadata.uid(object.body())));
      }
    }
  }

  private void awaitDeletions(Addon addon, Instant deadline) throws InterruptedException {
    if (!await(deadline, () -> owned(addon).stream().noneMatch(object -> Metadata.isDeleting(object.body())))) {
      throw new UserError("objects of the add-on " + addon.name() + " are still being deleted; check that the nodes of"
          + " its pods are running (\"kubectl -n " + addon.namespace() + " get pods -o wide\"), and run the command"
          + " again");
    }
  }

  private boolean await(Instant deadline, BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (!clock.instant().isBefore(deadline)) {
        return false;
      }
      Thread.sleep(POLL);
    }
    return true;
  }

  /** Why a container is waiting, or else why a pod is not scheduled. */
  private Optional<String> podProblem(Addon addon) {
    return client.list(ResourceTypes.PODS, Selection.of(addon.namespace())).items().stream()
        .flatMap(ClusterAddons::problems).findFirst();
  }

  private static Stream<String> problems(ObjectNode pod) {
    return Stream.concat(pod.at("/status/containerStatuses").findValues("waiting").stream(),
            pod.at("/status/conditions").valueStream().filter(each -> each.path("status").asText().equals("False")))
        .map(problem -> "pod " + Metadata.name(pod) + ": " + problem.path("reason").asText()
            + (problem.has("message") ? ": " + problem.path("message").asText() : ""));
  }

  private List<AddonObject> owned(Addon addon) {
    return existing(addon).stream().filter(object -> addon.owns(object.body())).toList();
  }

  private List<AddonObject> existing(Addon addon) {
    return addon.objects().stream().flatMap(object -> find(object).stream()).toList();
  }

  private Optional<AddonObject> find(AddonObject wanted) {
    return client.find(wanted.type(), wanted.key()).map(body -> new AddonObject(wanted.type(), body));
  }
}
