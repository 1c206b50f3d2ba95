package dev.keelson.agent.volume.replica;

import dev.keelson.agent.volume.home.ImageFiles;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.replication.Action;
import dev.keelson.orchestrator.replication.Circumstance;
import dev.keelson.orchestrator.replication.ReplicaPlan;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * Carries out the actions of a {@link ReplicaPlan}. Stateless; blocks.
 *
 * @param claim only for actions that run on the volume's worker
 */
record ReplicaActions(ReplicaHost host, ReplicaHome home, DrbdDevice device, Supplier<ObjectKey> claim) {
  void run(Action action, ReplicaPlan plan) throws IOException, InterruptedException {
    switch (action) {
      case NONE -> { }
      case CREATE -> changeFiles(() -> home.create(plan.replicas().size().imageBytes()));
      case ADOPT -> changeFiles(home::adopt);
      case DELETE -> changeFiles(home::delete);
      case SET_ASIDE -> changeFiles(home::setAside);
      case ATTACH -> {
        home.markAttached();
        device.attach(home, new DrbdConfig(plan.local().stored().endpoint(), Replica.Endpoint.NONE), host.bandwidth());
      }
      case DETACH -> device.detach(config());
      case CONNECT -> connect(plan, "connect");
      case CONNECT_AS_OUTDATED -> connect(plan, "connect", "--discard-my-data");
      case DISCONNECT -> device.disconnect(config());
      case SKIP_FIRST_SYNC -> device.drbdadm("new-current-uuid", "--clear-bitmap");
      case PROMOTE -> device.drbdadm("primary");
      case PROMOTE_ALONE -> promoteAlone("primary");
      case FORCE_PROMOTE -> promoteAlone("primary", "--force");
      case RESUME_ALONE -> {
        home.setWritesAlone(true);
        DrbdDevice.resume(config());
      }
      case END_ALONE -> home.setWritesAlone(false);
      case MOUNT -> mount(plan.replicas().size().fileSystemBytes() == 0);
      case UNMOUNT -> unmount(plan);
      case DEMOTE -> device.drbdadm("secondary");
      case CUT_OFF -> cutOff();
      case TURN_AWAY -> fail(host.podsUsing(claim.get()).stream().map(Pod::uid).toList());
      case GROW_IMAGE -> {
        home.grow(plan.replicas().size().imageBytes());
        device.refreshSizes();
      }
      case GROW_FILE_SYSTEM -> growFileSystem(plan.replicas().size().imageBytes());
    }
  }

  private DrbdConfig config() throws IOException {
    return device.config().orElseThrow(() -> new IOException("the volume has no DRBD device"));
  }

  private interface FileChange {
    void run() throws IOException, InterruptedException;
  }

  private void changeFiles(FileChange change) throws IOException, InterruptedException {
    try (var _ = home.homes().gate().block(home.volume())) {
      change.run();
    }
  }

  private void connect(ReplicaPlan plan, String... command) throws IOException, InterruptedException {
    var peer = plan.replicas().peerOf(plan.node()).orElseThrow().endpoint();
    var key = home.key().orElseThrow(() -> new IOException(home.directory() + " has no key"));
    device.configure(new DrbdConfig(plan.local().stored().endpoint(), peer), key.sharedSecret(peer.key()),
        host.bandwidth());
    device.drbdadm(command);
  }

  private void promoteAlone(String... command) throws IOException, InterruptedException {
    home.setWritesAlone(true);
    device.drbdadm(command);
  }

  /** A restored store may call a volume new that has data, so the device has the last word. */
  private void mount(boolean isNew) throws IOException, InterruptedException {
    var path = DrbdDevice.path(config());
    if (isNew && !hasFileSystem(path)) {
      ImageFiles.format(path);
    }
    ImageFiles.check(path, false); // With a recorded error, the file system could not grow.
    ImageFiles.TOOLS.run("mount", "-n", "-t", "ext4", "-o", "noinit_itable", path.toString(),
        Files.createDirectories(home.mountPoint()).toString());
    if (isNew && !Files.isDirectory(VolumeHomes.data(home.directory(), true))) {
      try {
        VolumeHomes.createData(home.directory());
      } catch (IOException failed) {
        DrbdDevice.unmount(config());
        throw failed;
      }
    }
  }

  /** mkfs writes the first superblock last. */
  private static boolean hasFileSystem(Path device) throws IOException, InterruptedException {
    return !ImageFiles.TOOLS.run("wipefs", "--no-act", "--noheadings", device.toString()).isBlank();
  }

  private void unmount(ReplicaPlan plan) throws IOException, InterruptedException {
    var gate = home.homes().gate();
    try (var _ = gate.block(home.volume())) {
      // A pod may have begun to use it since the plan was made.
      if (plan.circumstances().contains(Circumstance.SHUTTING_DOWN) || gate.linkedPodUids(home.directory()).isEmpty()) {
        DrbdDevice.unmount(config());
        if (home.key().isPresent()) {
          Files.deleteIfExists(home.mountPoint()); // also ends the mounts that other mount namespaces have inherited
        }
      }
    }
  }

  /** DRBD reports the blocked writes as successful, although the other copy lacks them. */
  private void cutOff() throws IOException, InterruptedException {
    device.failWrites(config());
    fail(home.homes().gate().linkedPodUids(home.directory()));
    DrbdDevice.resume(config());
  }

  private void fail(Collection<String> podUids) throws IOException {
    for (var uid : podUids) {
      host.killPod(uid, "The copy of volume " + home.volume() + " on this node is no longer current.");
    }
  }

  /** The new blocks are blank in both copies. */
  private void growFileSystem(long bytes) throws IOException, InterruptedException {
    ImageFiles.TOOLS.run("drbdsetup", "resize", Integer.toString(config().minor()), "--assume-clean");
    var path = DrbdDevice.path(config()).toString();
    if (Long.parseLong(ImageFiles.TOOLS.run("blockdev", "--getsize64", path).strip()) < bytes) {
      throw new IOException("the other copy has not grown yet");
    }
    ImageFiles.TOOLS.run("resize2fs", path);
  }
}
