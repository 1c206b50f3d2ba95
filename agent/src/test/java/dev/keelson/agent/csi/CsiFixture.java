package dev.keelson.agent.csi;

import static dev.keelson.orchestrator.client.ResourceTypes.CSI_DRIVERS;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUMES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUME_CLAIMS;
import static dev.keelson.orchestrator.client.ResourceTypes.VOLUME_ATTACHMENTS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;

/** A node with a registered driver, and the claim {@code c} of its attached volume {@code pv}. */
final class CsiFixture implements AutoCloseable {
  static final String CLAIM = "'persistentVolumeClaim': {'claimName': 'c'}";
  static final String LISTED = "{'status': {'volumesAttached': [{'name': 'kubernetes.io/csi/disk.example.com^h1'}]}}";
  static final String ATTACHMENT = CsiVolume.attachmentName(FakeDriver.NAME, "h1", "n1");

  final MemoryCluster api = new MemoryCluster();
  final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  final Path root;
  final FakeDriver driver;
  Volumes volumes;
  private int changes;

  CsiFixture(Path directory) throws IOException {
    root = directory.toRealPath();
    driver = new FakeDriver(root.resolve("csi.sock"));
    api.put(NODES, "n1", LISTED);
    api.put(PERSISTENT_VOLUME_CLAIMS, "c", "{'metadata': {'namespace': 'ns'}, 'spec': {'volumeName': 'pv'},"
        + " 'status': {'phase': 'Bound', 'capacity': {'storage': '1Gi'}}}");
    volume("{'capacity': {'storage': '1Gi'}, 'accessModes': ['ReadWriteOnce'], 'claimRef': {'uid': 'c-uid'},"
        + " 'csi': {'driver': 'disk.example.com', 'volumeHandle': 'h1'}}");
    api.put(VOLUME_ATTACHMENTS, ATTACHMENT, "{'status': {'attached': true}}");
    volumes = open();
    register();
  }

  private Volumes open() throws IOException {
    var opened = Volumes.open(root.resolve("pods"), api, "n1", 0, InstantSource.system(), new PluginDirectories(root));
    opened.reportTo((_, _, reason, message) -> events.add(reason + ": " + message), PartHealth.IGNORED);
    return opened;
  }

  void register() {
    volumes.drivers().register(driver.plugin);
  }

  /** The driver has not registered with the new agent yet. */
  void restart() throws IOException {
    volumes.close();
    driver.called();
    volumes = open();
  }

  void volume(String spec) {
    api.put(PERSISTENT_VOLUMES, "pv", "{'spec': " + spec + "}");
  }

  void settings(String spec) {
    api.put(CSI_DRIVERS, FakeDriver.NAME, "{'spec': " + spec + "}");
  }

  /** Its container has the volume {@code v}. */
  static ObjectNode pod(String uid, String source) {
    return FakeApi.json("""
        {'metadata': {'name': 'p', 'namespace': 'ns', 'uid': '%s'},
         'spec': {'serviceAccountName': 'robot', 'volumes': [{'name': 'v', %s}],
          'containers': [{'name': 'c', 'volumeMounts': [{'name': 'v', 'mountPath': '/v'}]}]}}"""
        .formatted(uid, source));
  }

  Future<Void> prepareInBackground(ObjectNode pod) {
    var current = volumes;
    var task = new FutureTask<Void>(() -> {
      current.prepare(Pod.of(pod));
      return null;
    });
    Thread.ofVirtual().start(task);
    return task;
  }

  /** Does what the agent does each minute. */
  void update(ObjectNode pod) {
    var changed = pod.deepCopy();
    changed.withObject("/metadata/annotations").put("change", Integer.toString(++changes));
    volumes.refresh(Pod.of(changed));
  }

  Path target(String uid) {
    return root.resolve("pods/" + uid + "/volumes/kubernetes.io~csi/pv/mount");
  }

  boolean isInUse() {
    return api.read(NODES, "n1").at("/status/volumesInUse/0").asText().equals("kubernetes.io/csi/disk.example.com^h1");
  }

  void awaitUnused() throws InterruptedException {
    api.await(NODES, "n1", node -> node.at("/status/volumesInUse").isEmpty());
  }

  /** All that is left of volumes. */
  List<Path> files() throws IOException {
    try (var files = Files.walk(root.resolve("plugins"))) {
      return files.filter(file -> !Files.isDirectory(file) || file.endsWith("globalmount")).toList();
    }
  }

  @Override
  public void close() {
    volumes.close();
    driver.close();
  }
}
