package dev.keelson.setup.volumes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An API with nodes and local volumes in the namespace shop, in which each transfer ends at once. */
public final class FakeVolumes implements Transport {
  public final RestClient client = new RestClient(this);
  public final List<Transfer> transfers = new ArrayList<>();
  public boolean transfersFail;
  boolean refusesConfigMaps;
  /** Its pods stop only when the next transfer has begun. */
  public String slowClaim = "";

  private final Map<String, ObjectNode> objects = new TreeMap<>();
  private final Map<String, Inventory> inventories = new HashMap<>();
  private @Nullable Transfer slow;

  public FakeVolumes() {
    put("namespaces", Yaml.object("metadata: {name: shop}"));
  }

  /** Adds a node that has the data of these claims. */
  public Node node(String name, boolean isReady, String... claims) {
    var node = Node.of(Yaml.object("""
        {metadata: {name: %s, annotations: {%s: 'true', %s: 99000000000 v1}},
         status: {allocatable: {cpu: 2, pods: 9}, nodeInfo: {kubeletVersion: v1},
           conditions: [{type: Ready, status: '%s'}]}}
        """.formatted(name, NodeCredentials.VERIFIABLE, LocalStorage.FREE_SPACE, isReady ? "True" : "Unknown")));
    put("nodes", node.tree());
    var used = Stream.of(claims).collect(Collectors.toMap(claim -> "pv-" + claim, _ -> 2048L));
    inventories.put(name, new Inventory(used, List.of(), List.of(), Map.of(), false)); // as an agent of 0.2.0 does
    return node;
  }

  void report(String node, Map<String, String> movedTo, NodeCopy... copies) {
    var used = Stream.of(copies).filter(copy -> copy.role() == NodeCopy.Role.LIVE)
        .collect(Collectors.toMap(NodeCopy::volume, NodeCopy::bytes));
    var setAside = Stream.of(copies).filter(copy -> copy.role() == NodeCopy.Role.SET_ASIDE).map(NodeCopy::path);
    inventories.put(node, new Inventory(used, setAside.toList(), List.of(copies), movedTo));
  }

  /** The pod is deleted by the first transfer. */
  void pod(String... claims) {
    podOn("", 0, claims);
  }

  /** The same with a request for CPUs, of which a node has two. With an empty node, it is Pending. */
  void podOn(String node, int cpus, String... claims) {
    var volumes = Stream.of(claims).map(claim -> "{persistentVolumeClaim: {claimName: " + claim + "}}")
        .collect(Collectors.joining(", "));
    put("pods", Yaml.object("""
        {metadata: {name: app, namespace: shop, uid: app},
         spec: {nodeName: '%s', containers: [{name: c, resources: {requests: {cpu: %d}}}], volumes: [%s]}}
        """.formatted(node, cpus, volumes)));
  }

  void delete(String path) {
    objects.remove(path);
  }

  void silence(String node) {
    inventories.remove(node);
  }

  public void claim(String name, String node) {
    put("persistentvolumeclaims",
        Yaml.object("{metadata: {name: %1$s, namespace: shop}, spec: {volumeName: pv-%1$s}}".formatted(name)));
    put("persistentvolumes", volume(name, node).tree());
  }

  private static PersistentVolume volume(String claim, String node) {
    return PersistentVolume.of(Yaml.object("""
        {metadata: {name: pv-%1$s, annotations: {pv.kubernetes.io/provisioned-by: local.keelson.dev}},
         spec: {claimRef: {namespace: shop, name: %1$s}, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
           nodeAffinity: {required: {nodeSelectorTerms: [
             {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%2$s]}]}]}}}}
        """.formatted(claim, node)));
  }

  /** Adds a backup from that day of January 2027. */
  public void backUp(String claim, int day) {
    backUp(volume(claim, "n1"), claim + day, day);
  }

  /** The same for a claim of that name that was deleted. */
  void backUpEarlier(String claim, int day) {
    var volume = volume(claim, "n1");
    volume.editMetadata().setName("pv-earlier");
    backUp(volume, "earlier" + day, day);
  }

  void backUp(PersistentVolume volume, String snapshot, int day) {
    var _ = new Catalog(client).password(volume.name());
    new Catalog(client).add(volume, Map.of(),
        new BackupCopy(snapshot, "2027-01-0" + day + "T00:00:00Z", "/mnt", "me", "n1", 1 << 30, false, 0, day * 1024L));
  }

  private void put(String resource, ObjectNode object) {
    objects.put(resource + "/" + ApiObject.of(object).name(), object);
  }

  @Override
  public Response send(Request request) {
    var path = request.target().replaceAll("^/api/v1/(namespaces/(shop|kube-system)/)?|\\?.*", "");
    var parts = path.split("/", -1);
    if (path.endsWith("/proxy/volumes")) {
      var inventory = inventories.get(parts[1]);
      return inventory == null ? new Response(503, Yaml.object("{}")) : new Response(200, RecordJson.write(inventory));
    }
    if (request.target().contains("?limit")) {
      var list = Yaml.object("{items: []}");
      objects.entrySet().stream().filter(each -> each.getKey().startsWith(path + "/"))
          .forEach(each -> list.withArrayProperty("items").add(each.getValue()));
      return new Response(200, list);
    }
    if (request.method().equals("GET")) {
      return new Response(objects.containsKey(path) ? 200 : 404,
          objects.getOrDefault(path, Yaml.object("{kind: Status, code: 404, reason: NotFound}")));
    }
    if (refusesConfigMaps && parts[0].equals("configmaps")) {
      return new Response(500, Yaml.object("{kind: Status, code: 500, message: failed calling webhook}"));
    }
    var body = Yaml.object(new String(request.body(), StandardCharsets.UTF_8));
    put(parts[0], parts[0].equals("persistentvolumes") ? finish(PersistentVolume.of(body)).tree() : body);
    return new Response(200, body);
  }

  private PersistentVolume finish(PersistentVolume volume) {
    var transfer = Transfer.of(volume).orElseThrow();
    transfers.add(transfer);
    objects.remove("pods/app");
    if (volume.spec().claimRef().name().equals(slowClaim)) {
      slow = transfer;
      return transfer.inPhase(Transfer.Phase.STOPPING).annotate(volume);
    }
    Optional.ofNullable(slow).ifPresent(last ->
        put("persistentvolumes", last.inPhase(Transfer.Phase.DONE).annotate(volume(slowClaim, last.target())).tree()));
    return transfersFail ? transfer.inPhase(Transfer.Phase.FAILED, new Transfer.Failed("the disk is full"))
        .annotate(volume)
        : transfer.inPhase(Transfer.Phase.DONE).annotate(volume(volume.spec().claimRef().name(), transfer.target()));
  }

  @Override
  public StreamingResponse open(Request request) {
    throw new UnsupportedOperationException();
  }
}
