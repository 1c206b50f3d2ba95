package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.linux.Footprint;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Lists and deletes what a container runtime stores. Calls block, and come from one thread at a time. */
public interface RuntimeContents {
  /** All containers, also those that have ended; no sandboxes. */
  List<KeptContainer> containers() throws IOException;

  List<KeptSandbox> sandboxes() throws IOException;

  List<KeptImage> images() throws IOException;

  /** What each container has written to its own layer, by its id. Costly: asked only when it matters. */
  Map<String, Footprint> layers() throws IOException;

  /** Fails if it is running; does nothing if it no longer exists. */
  void removeContainer(String id) throws IOException;

  /** With its containers; does nothing if it no longer exists. */
  void removeSandbox(String id) throws IOException;

  void removeImage(String id) throws IOException;

  /** Its log file was renamed: makes it write to a new file of the old name. */
  void reopenLog(String containerId) throws IOException;
}
