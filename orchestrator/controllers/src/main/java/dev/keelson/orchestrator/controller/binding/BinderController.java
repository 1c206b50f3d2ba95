package dev.keelson.orchestrator.controller.binding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.AttributesClasses;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binds volumes and claims. Its keys are of both: a claim has a namespace, a volume has none. */
public final class BinderController implements Controller {
  /** A claim without a volume is checked, and reported, regularly. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ApiClient client;
  private final EventRecorder events;
  private final Indexer claims;
  private final Indexer volumes;
  private final Indexer classes;
  private final BindingWriter bindingWriter;
  private final DeletedNodes deletedNodes;

  public BinderController(ControllerContext context) {
    client = context.client();
    events = context.events();
    claims = context.informers().of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    volumes = context.informers().of(ResourceTypes.PERSISTENT_VOLUMES);
    classes = context.informers().of(ResourceTypes.STORAGE_CLASSES);
    bindingWriter = new BindingWriter(client);
    deletedNodes = new DeletedNodes(client, context.informers().of(ResourceTypes.NODES), events);
  }

  @Override
  public String name() {
    return "persistentvolume-binder";
  }

  /** A volume that is free may be what any claim waits for; so may a class. */
  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    sources.on(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim -> Stream.of(new ClaimView(claim).volume())
        .filter(name -> !name.isEmpty()).map(ObjectKey::of));
    sources.on(ResourceTypes.PERSISTENT_VOLUMES, volume -> {
      var view = new VolumeView(volume);
      return Stream.concat(Stream.of(ObjectKey.of(volume)), view.isFree() ? unbound() : Stream.of(claim(view)));
    });
    sources.on(ResourceTypes.STORAGE_CLASSES, _ -> unbound());
    sources.on(ResourceTypes.NODES, (before, after) -> {
      if (after.isEmpty()) {
        before.map(Metadata::name).ifPresent(node -> waitingFor(node).forEach(sources::wake));
      }
    });
  }

  /** The volumes that a node has to delete, and the claims whose volumes it has to create. */
  private Stream<ObjectKey> waitingFor(String node) {
    return Stream.concat(
        volumes.all().stream().filter(volume -> new VolumeView(volume).nodeToDeleteIt().equals(Optional.of(node))),
        claims.all().stream().filter(claim -> new ClaimView(claim).selectedNode().equals(node))).map(ObjectKey::of);
  }

  private Stream<ObjectKey> unbound() {
    return claims.all().stream().filter(claim -> !new ClaimView(claim).isBound()).map(ObjectKey::of);
  }

  private static ObjectKey claim(VolumeView volume) {
    return new ObjectKey(volume.claim().path("namespace").asText(""), volume.claim().path("name").asText(""));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (key.namespace().isEmpty()) {
      return volumes.get(key)
          .map(volume -> volume(migrated(ResourceTypes.PERSISTENT_VOLUMES, volume, VolumeAnnotations.PROVISIONED_BY)))
          .orElse(Outcome.SETTLED);
    }
    return claims.get(key)
        .map(claim -> claim(migrated(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim, VolumeAnnotations.PROVISIONER)))
        .orElse(Outcome.SETTLED);
  }

  /** A CSI driver takes over the objects of the provisioner that it replaces only if they have its name too. */
  private ObjectNode migrated(ResourceType type, ObjectNode object, String provisionerAnnotation) {
    var driver = AzureVolumes.driverReplacing(VolumeAnnotations.get(object, provisionerAnnotation));
    if (driver.isEmpty() || driver.get().equals(VolumeAnnotations.get(object, VolumeAnnotations.MIGRATED_TO))) {
      return object;
    }
    var changed = object.deepCopy();
    VolumeAnnotations.put(changed, VolumeAnnotations.MIGRATED_TO, driver.get());
    return client.update(type, changed);
  }

  private Outcome claim(ObjectNode claim) {
    var view = new ClaimView(claim);
    var step = ClaimPlan.of(view, volumes.all(), classes.get(ObjectKey.of(view.storageClass())));
    if (step instanceof ClaimStep.Lose) {
      // The informer may have received the claim before its volume.
      step = ClaimPlan.of(view, newest(view.volume()), Optional.empty());
    }
    if (step instanceof ClaimStep.Report && assignDefaultClass(claim)) {
      return Outcome.SETTLED;
    }
    switch (step) {
      case ClaimStep.Bind(var volume) -> {
        bindingWriter.bind(volume, claim);
        reportFixedAttributes(claim, volume);
        return Outcome.SETTLED;
      }
      case ClaimStep.Lose(var reason, var message) -> lose(claim, reason, message);
      case ClaimStep.Wait _ -> bindingWriter.phase(claim, "Pending", _ -> { });
      case ClaimStep.Report(var type, var reason, var message) -> {
        bindingWriter.phase(claim, "Pending", _ -> { });
        events.record(claim, type, reason, message);
      }
      case ClaimStep.Provision(var provisioner) -> ask(claim, provisioner);
    }
    return Outcome.checkAgainAfter(PATIENCE);
  }

  /** For a claim that was created before there was a default class; returns whether it got one. */
  private boolean assignDefaultClass(ObjectNode claim) {
    var view = new ClaimView(claim);
    var name = DefaultClass.of(classes.all(), VolumeAnnotations.DEFAULT_CLASS);
    if (name.isEmpty() || !view.wantsDefaultClass() || !view.volume().isEmpty()) {
      return false;
    }
    var changed = claim.deepCopy();
    changed.withObjectProperty("spec").put("storageClassName", name.get());
    client.update(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, changed);
    return true;
  }

  /** Only the resizer of a CSI driver changes attributes. For other volumes, nobody else would respond. */
  private void reportFixedAttributes(ObjectNode claim, ObjectNode volume) {
    var wanted = AttributesClasses.wanted(claim);
    if (!wanted.isEmpty() && !volume.path("spec").has("csi")) {
      events.record(claim, EventType.WARNING, "VolumeModifyFailed", "VolumeAttributesClass \"" + wanted
          + "\" has no effect: volume " + Metadata.name(volume) + " has no CSI driver that could apply it; remove"
          + " volumeAttributesClassName");
    }
  }

  private Collection<ObjectNode> newest(String volume) {
    return volume.isEmpty()
        ? List.of() : find(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(volume)).stream().toList();
  }

  private void lose(ObjectNode claim, String reason, String message) {
    if (!new ClaimView(claim).phase().equals("Lost")) {
      bindingWriter.phase(claim, "Lost", status -> {
        status.remove("accessModes");
        status.remove("capacity");
      });
      events.record(claim, EventType.WARNING, reason, message);
    }
  }

  private void ask(ObjectNode claim, String provisioner) {
    if (deletedNodes.reschedule(claim, provisioner)) {
      return;
    }
    var asked = claim.deepCopy();
    VolumeAnnotations.put(asked, VolumeAnnotations.OLD_PROVISIONER, provisioner);
    VolumeAnnotations.put(asked, VolumeAnnotations.PROVISIONER, provisioner);
    if (!asked.equals(claim)) {
      // Its change brings the claim here again.
      client.update(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, asked);
      return;
    }
    bindingWriter.phase(claim, "Pending", _ -> { });
    events.record(claim, EventType.NORMAL, "ExternalProvisioning",
        "Waiting for a volume to be created either by the external provisioner '" + provisioner
            + "' or manually by the system administrator. If volume creation is delayed, please verify that the "
            + "provisioner is running and correctly registered.");
  }

  private Outcome volume(ObjectNode volume) {
    var view = new VolumeView(volume);
    var key = claim(view);
    var step = VolumePlan.of(view, claims.get(key));
    if (!(step instanceof VolumeStep.Phase(var phase)) || phase.equals("Released")) {
      step = VolumePlan.of(view, find(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, key));
    }
    switch (step) {
      case VolumeStep.Phase(var phase) -> {
        bindingWriter.phase(volume, phase, "");
        if (phase.equals("Released")) {
          deletedNodes.deleteIfAbandoned(volume);
        }
      }
      case VolumeStep.Free _ -> bindingWriter.unbind(volume);
      case VolumeStep.Fail(var reason, var message) -> {
        if (!view.phase().equals("Failed")) {
          bindingWriter.phase(volume, "Failed", message);
          events.record(volume, EventType.WARNING, reason, message);
        }
      }
      // Changes of the volume also wake its claim; the claim continues when both are in the cache.
      case VolumeStep.WakeClaim _ -> { }
    }
    return Outcome.SETTLED;
  }

  /** What the server has, for steps that cannot be taken back. */
  private Optional<ObjectNode> find(ResourceType type, ObjectKey key) {
    return client.find(type, key).filter(object -> !Metadata.uid(object).isEmpty());
  }
}
