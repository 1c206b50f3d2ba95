package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeRequest;
import dev.keelson.agent.volume.files.Ownership;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stages, publishes and unmounts one volume, and tracks its mounts. Used by the volume's worker; every method may block
 * for as long as a driver or a file server does.
 *
 * <p>A mount is <em>possible</em> from just before the driver is asked for it until the driver has undone it, or has
 * refused the only request with a final error. It is <em>confirmed</em> once the driver has reported success to this
 * agent; what an earlier agent mounted may be gone, as after a reboot.
 */
final class Mounter {
  private final MountContext services;
  private final VolumeId id;
  private final Expansion expansion;
  private final Set<Staging> possibleStagings = new HashSet<>();
  private final Set<Publication> possiblePublications = new HashSet<>();

  /** The UID of each staging's VolumeAttachment: a volume that was detached by force must be staged again. */
  private final Map<Staging, String> confirmedStagings = new HashMap<>();
  private final Set<Publication> confirmedPublications = new HashSet<>();
  private boolean migrated;
  private Step step = Step.SET_UP;

  /** The parts of a mount, with the names that kubelet's events have for file systems and for block devices. */
  enum Step {
    ATTACH("MountVolume.WaitForAttach", "MapVolume.WaitForAttach"),
    /** The driver has found that no more volumes can be attached to the node. */
    LIMIT("MountVolume.WaitForAttach", "MapVolume.WaitForAttach"),
    STAGE("MountVolume.MountDevice", "MapVolume.SetUpDevice"),
    SET_UP("MountVolume.SetUp", "MapVolume.MapPodDevice"),
    EXPAND("MountVolume.NodeExpandVolume", "MapVolume.NodeExpandVolume");

    private final String forFileSystem;
    private final String forBlock;

    Step(String forFileSystem, String forBlock) {
      this.forFileSystem = forFileSystem;
      this.forBlock = forBlock;
    }

    String text(boolean block) {
      return block ? forBlock : forFileSystem;
    }
  }

  enum Result { NOT_ATTACHED, UNCHANGED, MOUNTED }

  Mounter(MountContext services, VolumeId id) {
    this.services = services;
    this.id = id;
    this.expansion = new Expansion(services);
  }

  void restore(Staging staging) {
    possibleStagings.add(staging);
  }

  void restore(Publication publication) {
    possiblePublications.add(publication);
  }

  /** Returns the step at which the last {@link #mount} ended. */
  Step step() {
    return step;
  }

  /**
   * Stages, publishes and expands the volume as needed.
   *
   * @param starting whether the pod waits for the volume; otherwise its containers may be using it
   */
  Result mount(PodVolume volume, boolean starting) throws CsiFailure, IOException, InterruptedException {
    step = Step.SET_UP;
    migrated = volume.migrated();
    var settings = services.cluster().settings(id.driver());
    boolean publishes = starting || !confirmedPublications.contains(volume.publication())
        || settings.spec().requiresRepublish().orElse(false);
    boolean expands = expansion.isDue(volume, starting);
    if (!publishes && !expands) {
      return Result.UNCHANGED;
    }
    var attachment = publishes ? checkAttachment(volume, settings) : Optional.of(VolumeAttachment.ABSENT);
    if (attachment.isEmpty()) {
      return Result.NOT_ATTACHED;
    }
    try (var driver = services.drivers().connect(id.driver(), migrated)) {
      var requests = new Requests(services, volume, settings, driver);
      if (publishes) {
        stage(requests, attachment.get());
        publish(requests, attachment.get());
        // A driver that publishes an ephemeral volume again may have written new files.
        if (starting || volume.ephemeral()) {
          applyFsGroup(requests);
        }
      }
      if (expands) {
        step = Step.EXPAND;
        expansion.run(requests);
      }
    }
    return Result.MOUNTED;
  }

  /** Returns the VolumeAttachment, an absent one if none is needed, or empty if the volume has to wait for it. */
  private Optional<VolumeAttachment> checkAttachment(PodVolume volume, DriverSettings settings) throws CsiFailure {
    var publication = volume.publication();
    if (volume.accessModes().contains(PersistentVolumeAccessMode.READ_WRITE_ONCE_POD)
        && !possiblePublications.contains(publication)
        && possiblePublications.stream().anyMatch(other -> !other.podUid().equals(publication.podUid()))) {
      throw new CsiFailure("volume uses the ReadWriteOncePod access mode and is already in use by another pod");
    }
    step = volume.ephemeral() ? Step.SET_UP : Step.STAGE;
    services.drivers().require(id.driver());
    settings.requireSupport(volume);
    if (!settings.attaches(volume)) {
      return Optional.of(VolumeAttachment.ABSENT);
    }
    step = Step.ATTACH;
    // Marks the volume in use before checking the attachment, so it cannot be detached before the mount.
    services.drivers().inUse().add(id.uniqueName());
    var attachment = services.cluster().attachment(id);
    var status = attachment.orElse(VolumeAttachment.ABSENT).status();
    if (status.attached()) {
      return attachment.filter(_ -> services.cluster().isListedAsAttached(id));
    }
    var error = status.attachError().message();
    if (status.attachError().errorCode().orElse(0) == Code.RESOURCE_EXHAUSTED.value() && settings.updatesLimit()) {
      services.drivers().updateLimit(id.driver()); // first, so that the pod's successor is scheduled elsewhere
      step = Step.LIMIT;
      throw new CsiFailure(error);
    }
    if (!error.isEmpty()) {
      throw new CsiFailure(error);
    }
    return Optional.empty();
  }

  private void stage(Requests requests, VolumeAttachment attachment)
      throws CsiFailure, IOException, InterruptedException {
    var volume = requests.volume();
    var staging = volume.publication().staging();
    if (volume.ephemeral() || attachment.uid().equals(confirmedStagings.get(staging))) {
      return;
    }
    step = Step.STAGE;
    // A block device always needs the staging record, which maps the pods' links to the volume.
    if (!requests.isStaged() && !staging.block()) {
      return;
    }
    var request = requests.stage(attachment.status().attachmentMetadata());
    services.records().write(staging, volume.publication().name(), attachment.isPresent());
    boolean first = possibleStagings.add(staging);
    try {
      if (requests.isStaged()) {
        var _ = requests.driver().call(NodeGrpc.getNodeStageVolumeMethod(), request);
      }
    } catch (CsiFailure failed) {
      if (first && failed.isFinal() && succeeds(() -> services.records().delete(staging))) {
        possibleStagings.remove(staging);
      }
      throw failed;
    }
    confirmedStagings.put(staging, attachment.uid());
  }

  private void publish(Requests requests, VolumeAttachment attachment)
      throws CsiFailure, IOException, InterruptedException {
    step = Step.SET_UP;
    var publication = requests.volume().publication();
    var request = requests.publish(attachment.status().attachmentMetadata());
    services.records().write(publication, requests.volume().ephemeral(), attachment.isPresent());
    boolean first = possiblePublications.add(publication);
    try {
      var _ = requests.driver().call(NodeGrpc.getNodePublishVolumeMethod(), request);
    } catch (CsiFailure failed) {
      if (first && failed.isFinal() && succeeds(() -> services.records().delete(publication))) {
        possiblePublications.remove(publication);
      }
      throw failed;
    }
    confirmedPublications.add(publication);
  }

  private interface Deletion {
    void run() throws IOException;
  }

  /** Returns false if the driver left something behind despite its error; it is asked to remove that later. */
  private static boolean succeeds(Deletion deletion) {
    try {
      deletion.run();
      return true;
    } catch (IOException left) {
      return false;
    }
  }

  private void applyFsGroup(Requests requests) throws CsiFailure, IOException {
    var volume = requests.volume();
    var ownership = Ownership.of(volume.pod());
    if (ownership.group().isPresent() && requests.settings().allowsFsGroup(volume)
        && !requests.driver().hasCapability(RPC.Type.VOLUME_MOUNT_GROUP)) {
      ownership.applyByPolicy(volume.pod(), services.layout().target(volume.publication()));
    }
  }

  /** Unpublishes without using the API. Needs no driver if the volume was never published. */
  void unpublish(Publication publication) throws CsiFailure, IOException {
    confirmedPublications.remove(publication);
    if (possiblePublications.contains(publication)) {
      try (var driver = services.drivers().connect(id.driver(), migrated)) {
        var _ = driver.call(NodeGrpc.getNodeUnpublishVolumeMethod(), NodeUnpublishVolumeRequest.newBuilder()
            .setVolumeId(id.handle()).setTargetPath(services.layout().targetForDriver(publication)).build());
      }
      services.records().delete(publication);
      possiblePublications.remove(publication);
    }
  }

  /** Unstages the volume, which must no longer be published. */
  void unstage() throws CsiFailure, IOException {
    confirmedStagings.clear();
    for (var staging : List.copyOf(possibleStagings)) {
      try (var driver = services.drivers().connect(id.driver(), migrated)) {
        if (driver.hasCapability(RPC.Type.STAGE_UNSTAGE_VOLUME)) {
          var _ = driver.call(NodeGrpc.getNodeUnstageVolumeMethod(), NodeUnstageVolumeRequest.newBuilder()
              .setVolumeId(id.handle()).setStagingTargetPath(services.layout().target(staging).toString()).build());
        }
      }
      services.records().delete(staging);
      possibleStagings.remove(staging);
    }
  }
}
