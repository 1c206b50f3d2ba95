package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the files of one pod's volumes up to date. The caller holds the pod's lock. */
record VolumeRefresh(VolumeKinds kinds, Reporting reporting) {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeRefresh.class);

  /** What cannot be read now stays as it is, whatever the reason: the pod's other volumes wait behind it. */
  void all(PodDirectory directory, ObjectNode pod) {
    for (var volume : UsedVolumes.all(pod)) {
      try {
        kinds.of(volume).refresh(directory, pod, volume);
      } catch (Unreachable away) {
        LOG.atDebug().addKeyValue("pod", Metadata.uid(pod)).log("A volume was not updated: {}", away.getMessage());
      } catch (ConfigFailure | IOException | RuntimeException failed) {
        var failure = VolumeFailure.of(volume.path("name").asText(), failed);
        reporting.record(pod, EventType.WARNING, failure.reason(), failure.text());
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Only the volumes with service account tokens. Throws if one keeps its old token. */
  void tokens(PodDirectory directory, ObjectNode pod) throws ConfigFailure, IOException, InterruptedException {
    if (List.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText())) {
      return;
    }
    try {
      for (var volume : UsedVolumes.all(pod)) {
        if (volume.findValue("serviceAccountToken") != null
            && Files.isDirectory(kinds.of(volume).place(directory, volume))) {
          kinds.of(volume).refresh(directory, pod, volume);
        }
      }
    } catch (Refusal refused) {
      // The token of a deleted account or pod is invalid with any key.
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }
}
