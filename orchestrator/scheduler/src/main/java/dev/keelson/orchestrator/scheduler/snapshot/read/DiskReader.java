package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.Disk;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the disks that a pod mounts without a claim. */
final class DiskReader {
  private DiskReader() {}

  /** Returns the inline volumes that count towards the attach limit of a CSI driver. */
  static List<Attachment> attachments(Pod pod) {
    var attachments = new ArrayList<Attachment>();
    for (var volume : pod.spec().volumes()) {
      if (AzureVolumes.isAzure(volume)) {
        CsiVolume.inlineIfValid(volume, pod.namespace()).map(Attachment::of).ifPresent(attachments::add);
      }
    }
    return List.copyOf(attachments);
  }

  /** Returns the GCE, EBS, iSCSI and RBD disks, which can conflict between pods on a node. */
  static List<Disk> disks(PodSpec spec) {
    var disks = new ArrayList<Disk>();
    spec.volumes().forEach(volume -> of(volume).forEach(disks::add));
    return List.copyOf(disks);
  }

  private static Stream<Disk> of(Volume volume) {
    if (volume.hasGcePersistentDisk()) {
      var disk = volume.gcePersistentDisk();
      return Stream.of(new Disk("gce " + disk.pdName(), disk.readOnly()));
    }
    if (volume.hasAwsElasticBlockStore()) {
      // It cannot be shared even for reading.
      return Stream.of(new Disk("aws " + volume.awsElasticBlockStore().volumeID(), false));
    }
    if (volume.hasIscsi()) {
      var disk = volume.iscsi();
      return Stream.of(new Disk("iscsi " + disk.iqn(), disk.readOnly()));
    }
    if (!volume.hasRbd()) {
      return Stream.empty();
    }
    // Two volumes are the same image if they share any monitor.
    var image = volume.rbd();
    var name = (image.hasPool() ? image.pool() : "rbd") + " " + image.image();
    return image.monitors().stream().map(monitor -> new Disk("rbd " + monitor + " " + name, image.readOnly()));
  }
}
