package dev.keelson.agent.csi;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The node's {@code status.volumesInUse}: the volumes that the control plane must not detach. Thread-safe. */
public final class VolumesInUse {
  private final ApiClient client;
  private final String node;
  private final Runnable scheduleWrite;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** The volumes that the Node certainly lists. Guarded by this, which is held during a request. */
  private final Set<String> written = new HashSet<>();

  VolumesInUse(ApiClient client, String node, Runnable scheduleWrite) {
    this.client = client;
    this.node = node;
    this.scheduleWrite = scheduleWrite;
  }

  /** Adds a volume that an earlier agent has mounted. Does not block. */
  public void restore(String name) {
    names.add(name);
  }

  /** Returns when the Node lists the volume; throws if the request fails. */
  public synchronized void add(String name) {
    names.add(name);
    if (!written.contains(name)) {
      write();
    }
  }

  /** Does not block. */
  public void remove(String name) {
    if (names.remove(name)) {
      scheduleWrite.run();
    }
  }

  boolean areListedIn(Node stored) {
    return Set.copyOf(stored.status().volumesInUse()).equals(names);
  }

  synchronized void write() {
    var wanted = new TreeSet<>(names);
    written.retainAll(wanted); // A request that fails may still have had its effect.
    var body = Node.empty();
    var status = body.editStatus();
    if (wanted.isEmpty()) {
      status.setNull(NodeStatus.VOLUMES_IN_USE_FIELD);
    } else {
      status.setVolumesInUse(wanted);
    }
    client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(body).status());
    written.addAll(wanted);
  }
}
