package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.linux.Footprint;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Lists and deletes what a container runtime stores. Calls block, and may come from any thread. */
public interface RuntimeContents {
  /** Lists all containers, including exited ones, but no sandboxes. */
  List<ContainerInfo> containers() throws IOException;

  List<SandboxInfo> sandboxes() throws IOException;

  List<ImageInfo> images() throws IOException;

  /** Returns the size of each container's writable layer, by container id. Expensive. */
  Map<String, Footprint> layers() throws IOException;

  /** Fails if it is running; does nothing if it no longer exists. */
  void removeContainer(String id) throws IOException;

  /** Also removes its containers; does nothing if it no longer exists. */
  void removeSandbox(String id) throws IOException;

  void removeImage(String id) throws IOException;

  /** Makes the runtime open a new log file under the old name, after the old file was renamed. */
  void reopenLog(String containerId) throws IOException;
}
