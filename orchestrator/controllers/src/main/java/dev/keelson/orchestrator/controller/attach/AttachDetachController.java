package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.AttachedVolume;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and deletes the VolumeAttachments that pods need. Keys are nodes. Runs on ControlLoop workers. */
public final class AttachDetachController implements Controller {
  private static final Logger LOG = LoggerFactory.getLogger(AttachDetachController.class);

  /** An attachment on another node may come and go without the cache ever showing it. */
  private static final Duration CONFLICT_RECHECK = Duration.ofMinutes(1);

  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final boolean forceOnTimeout;
  private final Lister<Node> nodes;
  private final Lister<VolumeAttachment> attachments;
  private final DesiredVolumes demands;
  private final Attacher attacher;
  /** The state from the previous pass, only for nodes that have or need attachments. */
  private final Map<String, PreviousPass> previousPasses = new ConcurrentHashMap<>();
  /** Nodes that wait for a claim, a volume, or a detachment from another node. */
  private final Set<ObjectKey> waiting = ConcurrentHashMap.newKeySet();
  private BiConsumer<ObjectKey, Duration> enqueueLater = (_, _) -> { };

  private record PreviousPass(Map<String, Instant> unneededSince, Set<String> inUse,
      Set<AttachEvents.Warning> warnings) {
    static final PreviousPass NONE = new PreviousPass(Map.of(), Set.of(), Set.of());
  }

  /** One view of a node, from the caches or from the server, and the plan for it. */
  private record Pass(Optional<Node> object, NodeVolumes node, List<Attachment> attachments, AttachPlan plan) {
    boolean changesStatus() {
      return !plan.attached().equals(node.attached());
    }
  }

  /** @param forceOnTimeout whether a node that is not ready loses a mounted volume six minutes after its last pod */
  public AttachDetachController(ControllerContext context, boolean forceOnTimeout) {
    this.forceOnTimeout = forceOnTimeout;
    client = context.client();
    events = context.events();
    clock = context.clock();
    nodes = context.informers().of(Node.TYPE);
    attachments = context.informers().of(VolumeAttachment.TYPE);
    demands = new DesiredVolumes(context.informers());
    attacher = new Attacher(client, attachments, demands);
  }

  @Override
  public String name() {
    return "persistentvolume-attach-detach";
  }

  @Override
  public void watch(Sources sources) {
    enqueueLater = sources::enqueueAfter;
    sources.on(Pod.TYPE, (before, after) -> {
      var oldNode = before.flatMap(DesiredVolumes::nodeOf);
      var newNode = after.flatMap(DesiredVolumes::nodeOf);
      if (!oldNode.equals(newNode)) {
        newNode.or(() -> oldNode).map(ObjectKey::of).ifPresent(sources::enqueue);
      }
    });
    sources.on(Node.TYPE, (before, after) -> {
      if (!before.map(NodeVolumes::of).equals(after.map(NodeVolumes::of))) {
        after.or(() -> before).map(ObjectKey::of).ifPresent(sources::enqueue);
      }
    });
    sources.on(VolumeAttachment.TYPE, (before, after) -> {
      after.or(() -> before).ifPresent(attachment -> sources.enqueue(ObjectKey.of(attachment.spec().nodeName())));
      if (after.isEmpty()) {
        waiting.forEach(sources::enqueue);
      }
    });
    sources.on(PersistentVolumeClaim.TYPE, (_, _) -> waiting.forEach(sources::enqueue));
    sources.on(PersistentVolume.TYPE, (_, _) -> waiting.forEach(sources::enqueue));
    sources.on(CSIDriver.TYPE, (before, after) -> {
      if (DesiredVolumes.requiresAttachment(before) != DesiredVolumes.requiresAttachment(after)) {
        nodes.all().stream().map(ObjectKey::of).forEach(sources::enqueue);
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var name = key.name();
    // Added before the caches are read, so that no change is lost in between.
    waiting.add(key);
    var needed = demands.on(name);
    var existing = attachments.onNode(name).stream().map(Attachment::new).filter(Attachment::isManaged)
        .sorted(Comparator.comparing(Attachment::name)).toList();
    var pass = plan(name, nodes.get(key), needed, existing);
    if (pass.changesStatus() || !pass.plan().detach().isEmpty()) {
      // The node may have begun to mount, or a detachment may have begun, since the caches were updated.
      var current = client.find(Node.TYPE, key);
      pass = plan(name, current, needed, current.map(node -> reread(existing, node)).orElse(existing));
    }
    var warnings = new AttachEvents(events, previousPasses.getOrDefault(name, PreviousPass.NONE).warnings());
    if (pass.attachments().isEmpty() && needed.byAttachment().isEmpty()) {
      previousPasses.remove(name);
    } else {
      previousPasses.put(name, new PreviousPass(pass.plan().unneededSince(), pass.node().inUse(), warnings.recorded()));
    }
    var now = clock.instant();
    pass.plan().deadline().ifPresent(deadline -> enqueueLater.accept(key, Duration.between(now, deadline)));
    for (var attachment : pass.attachments()) {
      warnings.check(attachment, Optional.ofNullable(needed.byAttachment().get(attachment.name())), now)
          .ifPresent(delay -> enqueueLater.accept(key, delay));
    }
    if (pass.changesStatus()) {
      writeStatus(pass, needed.byAttachment().values());
    }
    return execute(key, pass, needed.complete(), warnings);
  }

  private Pass plan(String name, Optional<Node> object, DesiredVolumes.OnNode needed, List<Attachment> existing) {
    var previous = previousPasses.getOrDefault(name, PreviousPass.NONE);
    var node = object.map(NodeVolumes::of).orElseGet(() -> NodeVolumes.deleted(name, previous.inUse()));
    return new Pass(object, node, existing,
        AttachPlan.of(node, needed.byAttachment(), existing, previous.unneededSince(), clock.instant(),
            forceOnTimeout));
  }

  /** Reads again those attachments that the node does not list yet, or no longer. */
  private List<Attachment> reread(List<Attachment> cached, Node object) {
    var node = NodeVolumes.of(object);
    var listed = node.byAttachment(node.attached());
    return cached.stream().flatMap(each -> !each.isAttached() || listed.containsKey(each.name()) ? Stream.of(each)
        : client.find(VolumeAttachment.TYPE, ObjectKey.of(each.name())).map(Attachment::new).stream())
        .toList();
  }

  /**
   * A node reports a volume as in use, and mounts it only if the volume is listed as attached afterwards. So once a
   * volume is removed from the list in a version in which it is not in use, it is safe to detach.
   */
  private void writeStatus(Pass pass, Collection<DesiredVolume> needed) {
    var node = pass.object().orElseThrow();
    var patch = Node.empty();
    patch.editMetadata().setResourceVersion(node.metadata().resourceVersion());
    var listed = patch.editStatus().editVolumesAttached();
    node.status().volumesAttached().stream().filter(volume -> !NodeVolumes.isCsi(volume.name())).forEach(listed::add);
    pass.plan().attached().stream().sorted()
        .forEach(name -> listed.add(AttachedVolume.empty().setName(name).setDevicePath("")));
    client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(patch).status());
    for (var demand : needed) {
      var volume = demand.volume().uniqueName();
      if (pass.plan().attached().contains(volume) && !pass.node().attached().contains(volume)) {
        demand.pods().forEach(pod -> events.record(
            pod, EventType.NORMAL, "SuccessfulAttachVolume", demand.message("AttachVolume.Attach succeeded", "")));
      }
    }
  }

  /** Executes the plan. A rejected request for one volume does not block the others. */
  private Outcome execute(ObjectKey key, Pass pass, boolean complete, AttachEvents warnings) {
    var failures = new ArrayList<Refusal>();
    for (var attachment : pass.plan().detach()) {
      try {
        detach(attachment, pass.node());
      } catch (Refusal refusal) {
        failures.add(refusal);
      }
    }
    boolean blocked = false;
    for (var demand : pass.plan().attach()) {
      try {
        var conflict = attacher.attach(demand, key.name());
        conflict.ifPresent(message -> warnings.cannotAttach(demand, message));
        blocked |= conflict.isPresent();
      } catch (Refusal refusal) {
        warnings.attachFailed(demand, refusal.text(), "");
        failures.add(refusal);
      }
    }
    if (complete && !blocked) {
      waiting.remove(key);
    }
    if (!failures.isEmpty()) {
      return new Outcome.RetryWithBackoff(failures.getFirst());
    }
    return blocked ? Outcome.checkAgainAfter(CONFLICT_RECHECK) : Outcome.SETTLED;
  }

  private void detach(Attachment attachment, NodeVolumes node) {
    boolean deleted = client.deleteIfExists(VolumeAttachment.TYPE, ObjectKey.of(attachment.name()),
        Deletion.defaults().ifUid(attachment.object().uid()));
    var mounted = node.byAttachment(node.inUse()).get(attachment.name());
    if (deleted && mounted != null) {
      var state = node.isFenced(attachment) ? "fenced" : node.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      var message = "Detaching volume " + mounted + " from node " + node.name() + " by force: the node is "
          + state + " and has not unmounted it";
      LOG.warn("{}", message);
      events.record(attachment.object(), EventType.WARNING, "ForceDetachVolume", message);
    }
  }
}
