package dev.keelson.bench.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Servers that each have a member of the store, the Kubernetes API, controllers and a scheduler. */
public interface ControlPlane extends AutoCloseable {
  /** Returns an administrator's kubeconfig for one server. */
  Path kubeconfig(int server);

  /** The processes of one server. */
  List<Long> pids(int server);

  /** Kills the processes of one server, starts them again, and waits until they are ready. */
  void restart(int server) throws IOException, InterruptedException;

  @Override
  void close() throws IOException;
}
