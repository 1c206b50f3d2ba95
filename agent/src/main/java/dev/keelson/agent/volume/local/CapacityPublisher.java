package dev.keelson.agent.volume.local;

import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.replica.DrbdSupport;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Publishes the node's free space for volumes, and its support for DRBD, in annotations. Thread-safe. */
final class CapacityPublisher {
  /** Smaller changes are not worth a write to the store. */
  private static final int CHANGE_PERCENT_MIN = 5;
  private static final long CHANGE_BYTES_MIN = 16 << 20;

  private final ApiClient client;
  private final Supplier<Optional<Node>> cached;
  private final VolumeHomes homes;
  private final ReentrantLock lock = new ReentrantLock();
  private final DrbdSupport drbd = DrbdSupport.ofThisMachine();
  private boolean allocated;

  /** Creates or deletes a sized volume; returns whether anything has changed. */
  interface Allocation {
    boolean run() throws IOException, InterruptedException;
  }

  CapacityPublisher(ApiClient client, Supplier<Optional<Node>> cached, VolumeHomes homes) {
    this.client = client;
    this.cached = cached;
    this.homes = homes;
  }

  /** Nothing is published meanwhile: with the space taken and no volume yet, the claim would be rescheduled. */
  boolean allocate(Allocation allocation) throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      allocated = true;
      return allocation.run();
    } finally {
      lock.unlock();
    }
  }

  /** Publishes the free space if it has changed enough, and always after an allocation, even a failed one. */
  void publish() throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      var node = cached.get();
      long room = homes.availableBytes();
      var support = drbd.lack().isEmpty() ? node.orElse(Node.ABSENT).status().nodeInfo().kubeletVersion() : "";
      if (node.isPresent() && (allocated || isOutdated(node.get(), room)
          || !support.equals(node.get().annotation(ReplicatedStorage.NODE_SUPPORT)))) {
        var patch = Node.empty();
        if (!support.isEmpty()) {
          VolumeAnnotations.put(patch, ReplicatedStorage.NODE_SUPPORT, support);
        } else if (!node.get().annotation(ReplicatedStorage.NODE_SUPPORT).isEmpty()) {
          patch.editMetadata().editAnnotations().putNull(ReplicatedStorage.NODE_SUPPORT);
        }
        VolumeAnnotations.put(patch, LocalStorage.FREE_SPACE, LocalStorage.freeSpaceText(node.get(), room));
        client.sendPatch(Node.TYPE, ObjectKey.of(node.get()), Patch.merge(patch));
        allocated = false;
      }
    } finally {
      lock.unlock();
    }
  }

  static boolean isOutdated(Node node, long room) {
    long published = LocalStorage.freeBytes(node);
    return !node.annotation(LocalStorage.FREE_SPACE).equals(LocalStorage.freeSpaceText(node, published))
        || Math.abs(room - published) >= Math.max(CHANGE_BYTES_MIN, published / 100 * CHANGE_PERCENT_MIN);
  }
}
