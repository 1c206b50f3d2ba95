package dev.keelson.orchestrator.operations.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A real API server with the nodes a and b, whose agents are models. Volumes are named like their claims. */
final class TwoNodes implements Transport {
  static final ObjectKey CLAIM = new ObjectKey("default", "data");
  static final ObjectKey POD = new ObjectKey("default", "app");
  static final BackupCopy COPY = new BackupCopy("s1", "2026-01-01T00:00:00Z", "/backups", "server", "a",
      1 << 20, false);

  final ApiClient admin;
  final Set<String> silent = new HashSet<>();
  boolean isOutdated;
  Function<JobItem, Optional<ModelAgent.Snapshot>> repository =
      _ -> Optional.of(new ModelAgent.Snapshot(COPY.snapshot(), ModelAgent.BACKUP));

  /** Runs before each request that may change something. */
  Runnable beforeWrite = () -> { };

  private final Transport api;
  private final Map<String, ModelAgent> agents = new HashMap<>();
  private Instant now = Instant.EPOCH;

  TwoNodes(LiveApi live) {
    this(live, live.server().transport(User.SERVER));
  }

  TwoNodes(LiveApi live, Transport api) {
    this.api = api;
    admin = new RestClient(api);
    live.awaitAccount("kube-system");
    for (var node : List.of("a", "b")) {
      admin.create(ResourceTypes.NODES, "", Yaml.object("""
          metadata: {name: %s, annotations: {keelson.dev/verify-serving-certificate: "true"}}
          status:
            allocatable: {cpu: 1, pods: 9}
            addresses: [{type: InternalIP, address: 127.0.0.1}]
            conditions: [{type: Ready, status: "True"}]
          """.formatted(node)));
    }
  }

  /** Removes what {@link #deploy} has created, and the agents' data. */
  void clear() {
    beforeWrite = () -> { };
    agents.clear();
    for (var type :
        List.of(ResourceTypes.PODS, ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.PERSISTENT_VOLUMES)) {
      admin.list(type, Selection.ALL).items().forEach(object -> remove(type, ObjectKey.of(object)));
    }
  }

  /** No controller runs that would remove the finalizers. */
  void remove(ResourceType type, ObjectKey key) {
    admin.delete(type, key, Deletion.defaults().graceSeconds(0));
    if (admin.find(type, key).isPresent()) {
      admin.patch(type, key, Patch.merge(Yaml.object("metadata: {finalizers: null}")));
    }
  }

  /** Creates claims on node a, and a pod without a controller that uses them. */
  void deploy(String... claims) {
    deploy(_ -> { }, claims);
  }

  void deploy(Consumer<Pod> edit, String... claims) {
    for (var name : claims) {
      createClaim(name, name, "a");
      agent("a", name).home = "live";
    }
    var pod = pod(List.of(claims));
    pod.editSpec().setNodeName("a");
    edit.accept(pod);
    admin.create(Pod.TYPE, "default", pod);
  }

  static Pod pod(List<String> claims) {
    var pod = Pod.of(Yaml.object("{metadata: {name: app}, spec: {containers: [{name: c, image: i}]}}"));
    for (var name : claims) {
      var volume = Volume.empty().setName(name);
      volume.editPersistentVolumeClaim().setClaimName(name);
      pod.editSpec().editVolumes().add(volume);
    }
    return pod;
  }

  void createClaim(String name, String volume, String node) {
    admin.create(PersistentVolume.TYPE, "", PersistentVolumes.setLocation(PersistentVolume.of(Yaml.object("""
        metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: local.keelson.dev}}
        spec:
          capacity: {storage: 1Mi}
          accessModes: [ReadWriteOnce]
          claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: default, name: %s}
        """.formatted(volume, name))), node, "/" + node));
    admin.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
        metadata: {name: %s}
        spec: {volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
        """.formatted(name, volume)));
  }

  Transfers transfers() {
    return new Transfers(new RestClient(this));
  }

  String restore(ObjectKey into, String node) throws IOException, InterruptedException {
    var from = new BackupRecord("data", "default", "data", "local", List.of("ReadWriteOnce"), false,
        Map.of("app", "db"), List.of(COPY));
    return transfers().restore(from, from.copies(), into, new Destination(node, false, _ -> { }), Repository.NONE);
  }

  void await(String volume) throws IOException, InterruptedException {
    new TransferWatch(admin, volume, _ -> { }).awaitEnd();
  }

  TransferSteps driver(String volume) {
    return new TransferSteps(new RestClient(this), volume, state(volume).transfer().id(), () -> now);
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  TransferState state(String volume) {
    return TransferState.read(admin, volume).orElseThrow();
  }

  ModelAgent agent(String node, String volume) {
    return agents.computeIfAbsent(node + "/" + volume, _ -> new ModelAgent(node, repository));
  }

  void setReady(String node, boolean ready) {
    admin.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(
        Yaml.object("status: {conditions: [{type: Ready, status: '" + (ready ? "True" : "False") + "'}]}")).status());
  }

  @Override
  public Response send(Request request) {
    boolean reads = request.method().equals("GET");
    if (!reads) {
      beforeWrite.run();
    }
    if (!request.target().contains("/proxy/")) {
      return api.send(request);
    }
    var node = request.target().split("/", -1)[4];
    if (isOutdated || silent.contains(node)) {
      return new Response(isOutdated ? 404 : 503, new byte[0]);
    }
    if (reads) {
      var used = Map.of("data", -1L, "log", -1L);
      return new Response(200, RecordJson.write(new Inventory(used, List.of(), List.of(), Map.of())));
    }
    var job = RecordJson.parse(new String(request.body(), UTF_8), Job.class);
    var volume = job.items().getFirst().volume();
    var peer = Optional.of(job.peer().node()).filter(name -> !silent.contains(name)).map(name -> agent(name, volume));
    return new Response(200, RecordJson.write(agent(node, volume).handle(job, () -> state(volume).transfer(), peer)));
  }

  @Override
  public StreamingResponse open(Request request) {
    return api.open(request);
  }
}
