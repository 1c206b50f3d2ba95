package dev.keelson.orchestrator.scheduler.snapshot.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.snapshot.PodDemand.Disk;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the disks that a pod mounts without a claim. */
final class DiskReader {
  private DiskReader() {}

  /** Those that count towards the limit of a CSI driver. */
  static List<Attachment> attachments(JsonNode pod) {
    var attachments = new ArrayList<Attachment>();
    for (var volume : pod.path("spec").path("volumes")) {
      if (AzureVolumes.isAzure(volume)) {
        CsiVolume.inlineValid(volume, Metadata.namespace(pod)).map(Attachment::of).ifPresent(attachments::add);
      }
    }
    return List.copyOf(attachments);
  }

  /** Those of the four kinds that cannot be attached to two machines. */
  static List<Disk> disks(JsonNode spec) {
    var disks = new ArrayList<Disk>();
    spec.path("volumes").forEach(volume -> of(volume).forEach(disks::add));
    return List.copyOf(disks);
  }

  private static Stream<Disk> of(JsonNode volume) {
    if (volume.has("gcePersistentDisk")) {
      var disk = volume.path("gcePersistentDisk");
      return Stream.of(disk("gce " + disk.path("pdName").asText(), disk));
    }
    if (volume.has("awsElasticBlockStore")) {
      // It cannot be shared even for reading.
      return Stream.of(new Disk("aws " + volume.path("awsElasticBlockStore").path("volumeID").asText(), false));
    }
    if (volume.has("iscsi")) {
      var disk = volume.path("iscsi");
      return Stream.of(disk("iscsi " + disk.path("iqn").asText(), disk));
    }
    // The same image if any of the monitors is the same.
    var image = volume.path("rbd");
    return image.path("monitors").valueStream().map(monitor -> disk("rbd " + monitor.asText() + " "
        + image.path("pool").asText("rbd") + " " + image.path("image").asText(), image));
  }

  private static Disk disk(String identity, JsonNode source) {
    return new Disk(identity, source.path("readOnly").asBoolean(false));
  }
}
