package dev.keelson.orchestrator.controller.attach;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What to attach to one node, and what to detach from it.
 *
 * @param attached the unique names that belong in the node's {@code status.volumesAttached}
 * @param unneededSince when each attachment was first found unneeded
 * @param deadline when the next volume will be detached by force
 */
record AttachPlan(List<DesiredVolume> attach, List<Attachment> detach, Set<String> attached,
    Map<String, Instant> unneededSince, Optional<Instant> deadline) {
  /** How long a node that is not ready has to unmount a volume, as in Kubernetes. */
  static final Duration UNMOUNT_TIMEOUT = Duration.ofMinutes(6);

  /**
   * Plans the next steps.
   *
   * @param demands the needed volumes, by attachment name
   * @param before {@link #unneededSince} of the previous plan
   * @param forceOnTimeout whether a node that is not ready loses its volumes after the timeout
   */
  static AttachPlan of(NodeVolumes node, Map<String, DesiredVolume> demands, List<Attachment> attachments,
      Map<String, Instant> before, Instant now, boolean forceOnTimeout) {
    var inUse = node.byAttachment(node.inUse());
    var missing = new TreeMap<>(demands);
    var detach = new ArrayList<Attachment>();
    var attached = new HashSet<String>();
    var unneededSince = new HashMap<String, Instant>();
    var deadlines = new ArrayList<Instant>();
    for (var attachment : attachments) {
      var demand = missing.remove(attachment.name());
      var volume = demand == null ? inUse.get(attachment.name()) : demand.volume().uniqueName();
      if (demand == null && !attachment.isDetaching()) {
        var since = before.getOrDefault(attachment.name(), now);
        unneededSince.put(attachment.name(), since);
        var deadline = deadline(node.state(), since, forceOnTimeout);
        if (volume == null || node.isFenced(attachment) || deadline.filter(time -> !time.isAfter(now)).isPresent()) {
          detach.add(attachment);
          continue;
        }
        deadline.ifPresent(deadlines::add);
      }
      if (volume != null && attachment.isAttached() && node.state() != NodeVolumes.State.DELETED) {
        attached.add(volume);
      }
    }
    return new AttachPlan(node.managed() ? List.copyOf(missing.values()) : List.of(), detach, attached, unneededSince,
        deadlines.stream().min(Comparator.naturalOrder()));
  }

  /** Returns when to detach by force. A deleted node cannot be tainted, so its timeout always applies. */
  private static Optional<Instant> deadline(NodeVolumes.State state, Instant since, boolean forceOnTimeout) {
    return switch (state) {
      case READY -> Optional.empty();
      case NOT_READY -> forceOnTimeout ? Optional.of(since.plus(UNMOUNT_TIMEOUT)) : Optional.empty();
      case DELETED -> Optional.of(since.plus(UNMOUNT_TIMEOUT));
      case OUT_OF_SERVICE -> Optional.of(since);
    };
  }
}
