package dev.keelson.agent.volume.job;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What jobs need from the rest of the agent. Implementations must be thread-safe. */
public interface JobContext {
  String nodeName();

  /** Reads a volume from the API, never from a cache. */
  Optional<PersistentVolume> volume(String name);

  /** Returns the pods that have not terminated. */
  List<Pod> activePods();

  Path cgroup(Pod pod);

  PeerConnection connect(Peer peer, String transfer) throws IOException;
}
