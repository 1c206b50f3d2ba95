package dev.keelson.setup.addons;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.apply.Applier;
import dev.keelson.orchestrator.client.apply.Inventories;
import dev.keelson.orchestrator.client.apply.Inventory;
import dev.keelson.orchestrator.client.apply.Location;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.client.apply.ServedKinds;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.view.View;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Enables and disables one add-on in a cluster, on the command's thread. An interrupted operation can be repeated. */
public final class ClusterAddon {
  private static final Duration POLL = Duration.ofMillis(500);

  public enum State {
    DISABLED,
    /** Only the namespace and the claims exist. */
    DISABLED_WITH_DATA,
    /** Objects are missing or being deleted, or pods are not available. */
    NOT_READY,
    ENABLED,
    /** A file in a server's manifests directory has its objects. */
    FROM_DIRECTORY
  }

  private final Addon addon;
  private final List<ObjectNode> manifest;
  private final ApiClient client;
  private final InstantSource clock;
  private final Applier applier;
  private final Inventories inventories;

  public ClusterAddon(Addon addon, ApiClient client, InstantSource clock) {
    this(addon, addon.objects(), client, clock);
  }

  ClusterAddon(Addon addon, List<ObjectNode> manifest, ApiClient client, InstantSource clock) {
    this.addon = addon;
    this.manifest = manifest;
    this.client = client;
    this.clock = clock;
    this.applier = new Applier(client, "keelson-addons", "keelson.dev/addon", addon.name());
    this.inventories = new Inventories(client, "addon");
  }

  /** The role {@code view} is enough: the inventory is not read, and forbidden cluster-scoped objects are ignored. */
  public State state() {
    var kinds = new ServedKinds(client);
    var existing = new ArrayList<AddonObject>();
    var forbidden = new HashSet<ObjectId>();
    for (var id : manifest.stream().map(ObjectId::of).toList()) {
      try {
        find(kinds, id).ifPresent(existing::add);
      } catch (Refusal refusal) {
        if (refusal.reason() != Reason.FORBIDDEN || !id.namespace().isEmpty() || id.is("", "Namespace")) {
          throw refusal;
        }
        forbidden.add(id);
      }
    }
    if (isFromDirectory(existing)) {
      return State.FROM_DIRECTORY;
    }
    var owned = owned(existing);
    if (owned.stream().allMatch(object -> object.id().holdsData())) {
      boolean hasData = owned.stream().anyMatch(object -> object.id().is("", "Namespace"))
          && client.list(PersistentVolumeClaim.TYPE, Selection.of(addon.namespace())).stream()
              .anyMatch(claim -> !claim.isDeleting());
      return hasData ? State.DISABLED_WITH_DATA : State.DISABLED;
    }
    var present = owned.stream().map(AddonObject::id).toList();
    boolean isReady = owned.stream().allMatch(object -> object.isReady() && !object.isDeleting())
        && manifest.stream().filter(object -> !Applier.isOptional(object)).map(ObjectId::of)
            .allMatch(id -> id.isCrd() || present.contains(id) || forbidden.contains(id));
    return isReady ? State.ENABLED : State.NOT_READY;
  }

  private boolean isFromDirectory(List<AddonObject> existing) {
    return existing.stream()
        .anyMatch(object -> !object.id().holdsData() && Applier.ofDirectory(client).owns(object.body()));
  }

  /** Refuses an add-on that runs from a manifest file: --wipe could delete its still labelled namespace. */
  private void refuseIfFromDirectory(List<AddonObject> existing) {
    if (isFromDirectory(existing)) {
      throw new UserError("the add-on " + addon.name() + " runs from a file in a server's manifests directory; edit or"
          + " delete that file instead (\"keelson status\" lists the files)");
    }
  }

  /**
   * Applies the manifest, prunes what an earlier one had in addition, and waits until the pods are available.
   *
   * @return the optional objects that were left out, because their kinds are not served
   */
  public List<ObjectId> enable(Duration timeout) throws InterruptedException {
    var deadline = clock.instant().plus(timeout);
    var existing = existing(Set.of());
    refuseIfFromDirectory(existing);
    for (var object : existing) {
      if (!applier.owns(object.body()) && !object.id().isCrd()) {
        throw new UserError(object.id() + " exists and does not belong to the add-on " + addon.name()
            + "; delete it if you no longer need it, or give it the label " + applier.label() + "=" + addon.name()
            + ", and run the command again");
      }
    }
    var earlier = readInventory();
    // An object that is being deleted would accept the manifest, and then disappear.
    awaitDeletions(Set.of(), deadline);
    var wanted = manifest.stream().map(ObjectId::of).collect(toSet());
    writeInventory(Stream.concat(earlier.stream(), wanted.stream()).collect(toSet()));
    var created = new ArrayList<AddonObject>();
    List<ObjectId> skipped;
    try {
      skipped = apply(created, deadline);
    } catch (UserError rejected) {
      delete(created);
      writeInventory(earlier);
      throw rejected;
    }
    var kinds = new ServedKinds(client);
    var remaining = new HashSet<>(wanted);
    for (var id : earlier) {
      // What is kept stays in the inventory, for --wipe.
      if (!wanted.contains(id) && applier.prune(kinds, id) == Applier.Pruned.KEPT) {
        remaining.add(id);
      }
    }
    writeInventory(remaining);
    if (!await(deadline, () -> state() == State.ENABLED)) {
      throw new UserError("the add-on " + addon.name() + " is installed, but not ready after " + timeout.toSeconds()
          + " s" + podProblem().map(problem -> " (" + problem + ")").orElse("") + "; its pods need the images "
          + String.join(", ", addon.images()) + "; see \"kubectl -n " + addon.namespace() + " get events\"");
    }
    return skipped;
  }

  private List<ObjectId> apply(List<AddonObject> created, Instant deadline) throws InterruptedException {
    var skipped = new ArrayList<ObjectId>();
    for (var object : manifest) {
      if (hasCrdFor(ObjectId.of(object))) {
        await(deadline, () -> new ServedKinds(client).locate(object).isPresent());
      }
      var location = new ServedKinds(client).locate(object);
      if (location.isPresent()) {
        apply(location.get(), object, created);
      } else if (Applier.isOptional(object)) {
        skipped.add(ObjectId.of(object));
      } else {
        throw new UserError("cannot enable " + addon.name() + ": the cluster does not serve "
            + ApiObject.of(object).kind() + " in " + ApiObject.of(object).apiVersion());
      }
    }
    return skipped;
  }

  private void apply(Location location, ObjectNode object, List<AddonObject> created) {
    var existing = applier.find(location);
    if (location.id().isCrd() && existing.isPresent() && !applier.owns(existing.get())) {
      return; // others may depend on the version that they have installed
    }
    try {
      var applied = applier.apply(location, object, existing);
      if (existing.isEmpty()) {
        created.add(new AddonObject(location, applied));
        if (lacksStorageClass(location.id(), applied)) {
          throw new UserError("cannot enable " + addon.name() + ": the cluster has no default storage class; add a"
              + " node, which creates the class \"local\", or mark another class as the default");
        }
      }
    } catch (Refusal refusal) {
      if (!Set.of(Reason.INVALID, Reason.FORBIDDEN, Reason.BAD_REQUEST).contains(refusal.reason())) {
        throw refusal;
      }
      throw new UserError("cannot enable " + addon.name() + ": " + refusal.text()
          + "; correct this and run the command again", refusal);
    }
  }

  private boolean hasCrdFor(ObjectId id) {
    return manifest.stream().filter(object -> ObjectId.of(object).isCrd()).map(CustomResourceDefinition::of)
        .anyMatch(crd -> id.is(crd.spec().group(), crd.spec().names().kind()));
  }

  /** Without a default class, the claim would stay Pending until the time is up. */
  private boolean lacksStorageClass(ObjectId id, ObjectNode applied) {
    if (id.is("", "PersistentVolumeClaim")) {
      return !PersistentVolumeClaim.of(applied).spec().hasStorageClassName();
    }
    return StatefulSet.of(applied).spec().volumeClaimTemplates().stream()
            .anyMatch(claim -> !claim.spec().hasStorageClassName())
        && DefaultClass.among(client.list(StorageClass.TYPE, Selection.ALL), VolumeAnnotations.DEFAULT_CLASS).isEmpty();
  }

  /**
   * Deletes the objects of the add-on, and waits until they and their pods are gone. CRDs are always kept, because
   * users' objects would be deleted with them.
   *
   * @param wipe whether to delete its claims and its namespace too
   */
  public void disable(boolean wipe, Duration timeout) throws InterruptedException {
    var deadline = clock.instant().plus(timeout);
    var recorded = readInventory();
    var existing = existing(recorded);
    refuseIfFromDirectory(existing);
    delete(owned(existing).stream()
        .filter(object -> !object.id().isCrd() && (wipe || !object.id().holdsData())).toList());
    awaitDeletions(recorded, deadline);
    if (wipe) {
      writeInventory(Set.of());
    }
  }

  /** Returns the objects in the inventory; none if a release without inventories has enabled the add-on. */
  private Set<ObjectId> readInventory() {
    return inventories.find(inventoryName()).map(inventory -> inventory.objects().keySet()).orElse(Set.of());
  }

  private void writeInventory(Set<ObjectId> ids) {
    if (ids.isEmpty()) {
      inventories.delete(inventoryName());
    } else {
      inventories.write(new Inventory(inventoryName(), ids.stream().collect(toMap(id -> id, _ -> "")), Map.of()));
    }
  }

  private String inventoryName() {
    return "keelson-addon-" + addon.name();
  }

  private void delete(List<AddonObject> objects) {
    objects.reversed().forEach(object -> applier.delete(object.location(), object.body(), Deletion.foreground()));
  }

  private void awaitDeletions(Set<ObjectId> recorded, Instant deadline) throws InterruptedException {
    if (!await(deadline, () -> owned(existing(recorded)).stream().noneMatch(AddonObject::isDeleting))) {
      throw new UserError("objects of the add-on " + addon.name() + " are still being deleted; check that the nodes of"
          + " its pods are running (\"kubectl -n " + addon.namespace() + " get pods -o wide\"), and run the command"
          + " again");
    }
  }

  private boolean await(Instant deadline, BooleanSupplier condition) throws InterruptedException {
    return Wait.atMost(Duration.between(clock.instant(), deadline)).every(POLL).until(condition::getAsBoolean);
  }

  /** Why a container is waiting, or else why a pod is not scheduled. */
  private Optional<String> podProblem() {
    return client.list(Pod.TYPE, Selection.of(addon.namespace())).stream()
        .flatMap(ClusterAddon::problems).findFirst();
  }

  private static Stream<String> problems(Pod pod) {
    var waiting = pod.status().containerStatuses().stream()
        .flatMap(each -> Stream.of(each.state().waiting(), each.lastState().waiting())).filter(View::isPresent)
        .map(each -> each.reason() + (each.hasMessage() ? ": " + each.message() : ""));
    var unmet = pod.status().conditions().stream().filter(PodCondition::isFalse)
        .map(each -> each.reason() + (each.hasMessage() ? ": " + each.message() : ""));
    return Stream.concat(waiting, unmet).map(problem -> "pod " + pod.name() + ": " + problem);
  }

  private List<AddonObject> owned(List<AddonObject> objects) {
    return objects.stream().filter(object -> applier.owns(object.body())).toList();
  }

  /** The objects of the manifest, and the recorded ones, that the cluster has. */
  private List<AddonObject> existing(Set<ObjectId> recorded) {
    var kinds = new ServedKinds(client);
    return Stream.concat(manifest.stream().map(ObjectId::of), recorded.stream()).distinct()
        .flatMap(id -> find(kinds, id).stream()).toList();
  }

  private Optional<AddonObject> find(ServedKinds kinds, ObjectId id) {
    return kinds.locate(id).flatMap(location -> applier.find(location).map(body -> new AddonObject(location, body)));
  }
}
