package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates VolumeAttachments, but never a second one for a volume that only one node may have. Thread-safe. */
final class Attacher {
  /** A label with the same value on all attachments of a volume, so that the server can select them. */
  private static final String VOLUME_LABEL = "keelson.dev/volume";

  private static final int LABEL_LENGTH = 44;

  private final ApiClient client;
  private final Lister<VolumeAttachment> attachments;
  private final DesiredVolumes demands;
  /** Held from the search for other attachments until the creation. */
  private final ReentrantLock exclusive = new ReentrantLock();

  Attacher(ApiClient client, Lister<VolumeAttachment> attachments, DesiredVolumes demands) {
    this.client = client;
    this.attachments = attachments;
    this.demands = demands;
  }

  /** Returns why the volume has to wait, or nothing if its attachment now exists. */
  Optional<String> attach(DesiredVolume demand, String node) {
    var volume = demand.volume();
    if (!demand.isExclusive()) {
      client.createIfAbsent(VolumeAttachment.TYPE, "", attachment(volume, node));
      return Optional.empty();
    }
    var holders = otherNodes(attachments.all().stream().filter(each -> isForVolume(each, volume)), node);
    if (holders.isEmpty()) {
      holders = attachIfFree(volume, node);
    }
    return holders.isEmpty() ? Optional.empty() : Optional.of(multiAttachMessage(demand, holders));
  }

  private boolean isForVolume(VolumeAttachment attachment, CsiVolume volume) {
    return attachment.spec().attacher().equals(volume.driver())
        && demands.volumeOf(attachment).filter(other -> other.handle().equals(volume.handle())).isPresent();
  }

  /** Checks with the server, because the cache may lack an attachment that this or the previous leader just created. */
  private List<String> attachIfFree(CsiVolume volume, String node) {
    exclusive.lock();
    try {
      var selection = new Selection("", VOLUME_LABEL + "=" + label(volume), "");
      var holders = otherNodes(client.list(VolumeAttachment.TYPE, selection).stream(), node);
      if (holders.isEmpty()) {
        client.createIfAbsent(VolumeAttachment.TYPE, "", attachment(volume, node));
      }
      return holders;
    } finally {
      exclusive.unlock();
    }
  }

  /** An attachment that has failed or is being deleted counts too: the disk may be attached until it is gone. */
  private static List<String> otherNodes(Stream<VolumeAttachment> attachments, String node) {
    return attachments.map(each -> each.spec().nodeName()).filter(other -> !other.equals(node)).distinct().toList();
  }

  private static String label(CsiVolume volume) {
    return volume.attachmentName("").substring(0, LABEL_LENGTH);
  }

  private static VolumeAttachment attachment(CsiVolume volume, String node) {
    var attachment = VolumeAttachment.empty();
    attachment.editMetadata().setName(volume.attachmentName(node)).editLabels().put(VOLUME_LABEL, label(volume));
    var source = attachment.editSpec().setAttacher(volume.driver()).setNodeName(node).editSource();
    if (volume.origin() == CsiVolume.Origin.INLINE) {
      source.setInlineVolumeSpec(volume.volumeSpec());
    } else {
      source.setPersistentVolumeName(volume.name());
    }
    return attachment;
  }

  /** Returns the Multi-Attach message, which does not reveal the names of pods in other namespaces. */
  private String multiAttachMessage(DesiredVolume demand, List<String> holders) {
    var users = holders.stream().map(node -> demands.on(node).byAttachment().get(demand.volume().attachmentName(node)))
        .filter(Objects::nonNull).flatMap(other -> other.pods().stream()).toList();
    var namespaces = demand.pods().stream().map(Pod::namespace).collect(Collectors.toSet());
    var named = users.stream().filter(pod -> namespaces.equals(Set.of(pod.namespace()))).map(Pod::name)
        .sorted().toList();
    var parts = new ArrayList<String>();
    if (!named.isEmpty()) {
      parts.add("pod(s) " + String.join(", ", named));
    }
    if (users.size() > named.size()) {
      parts.add((users.size() - named.size()) + " pod(s) in different namespaces");
    }
    return demand.message("Multi-Attach error", parts.isEmpty()
        ? "Volume is already exclusively attached to one node and can't be attached to another"
        : "Volume is already used by " + String.join(" and ", parts));
  }
}
