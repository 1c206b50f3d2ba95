package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The transfers of the volumes that pods use together. They commit in two phases, so that a failure cannot leave them
 * on different nodes: the first volume by name is the leader; the others prepare, and then follow its commit or abort.
 *
 * @param others the other members, sorted by volume name
 * @param absent the claims that belong to the group, but whose transfer was not started, or has been replaced
 */
record TransferGroup(Member own, List<Member> others, List<ObjectKey> absent) {
  record Member(String volume, ObjectKey claim, Transfer transfer) {
    static Member of(PersistentVolume volume, Transfer transfer) {
      return new Member(volume.name(), PersistentVolumes.claim(volume), transfer);
    }
  }

  /** Leaves out the volumes that were deleted, or are on the target for another reason. */
  static TransferGroup read(TransferState state, Map<String, String> ids) {
    var others = new ArrayList<Member>();
    var absent = new ArrayList<ObjectKey>();
    for (var entry : new TreeMap<>(ids).entrySet()) {
      var volume = entry.getKey().equals(state.volume().name()) ? null
          : state.client().find(PersistentVolume.TYPE, ObjectKey.of(entry.getKey())).orElse(null);
      if (volume == null) {
        continue;
      }
      var transfer = Transfer.of(volume).filter(found -> found.id().equals(entry.getValue()));
      if (transfer.isPresent()) {
        others.add(Member.of(volume, transfer.get()));
      } else if (!PersistentVolumes.localNode(volume).equals(Optional.of(state.transfer().target()))) {
        absent.add(PersistentVolumes.claim(volume));
      }
    }
    return new TransferGroup(Member.of(state.volume(), state.transfer()), others, absent);
  }

  boolean leads() {
    return others.isEmpty() || own.volume().compareTo(others.getFirst().volume()) < 0;
  }

  boolean hasCommitted() {
    return own.transfer().isCommitted() || others.stream().anyMatch(other -> other.transfer().isCommitted());
  }

  Optional<Member> failed() {
    return others.stream().filter(other -> other.transfer().status() instanceof Transfer.Failed).findFirst();
  }

  /** Whether the other volumes are copied. Pods stop only then, so that they are not down during a long copy. */
  boolean isCopied() {
    return absent.isEmpty() && others.stream().map(Member::transfer)
        .allMatch(other -> other.phase() != Phase.COPYING || other.status() instanceof Transfer.Waiting);
  }

  boolean isPrepared() {
    return others.stream().allMatch(other -> other.transfer().status() instanceof Transfer.Prepared);
  }

  /** The member whose abort undoes this transfer; empty if it is too late. */
  Optional<Member> toAbort() {
    if (!(own.transfer().status() instanceof Transfer.Prepared)) {
      return Optional.of(own).filter(_ -> own.transfer().canAbort());
    }
    return hasCommitted() ? Optional.empty()
        : Optional.of(leads() || !others.getFirst().transfer().canAbort() ? own : others.getFirst());
  }
}
