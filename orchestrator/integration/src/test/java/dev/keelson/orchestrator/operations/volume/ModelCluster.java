package dev.keelson.orchestrator.operations.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Next;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** {@link TwoNodes} with repositories, for whole commands: their transfers run when they first look at them. */
final class ModelCluster implements Transport {
  static final List<String> NODES = List.of("a", "b");

  private static final List<ResourceType> STORED =
      List.of(ResourceTypes.PERSISTENT_VOLUMES, ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.CONFIG_MAPS);

  final ModelRepositories repositories = new ModelRepositories();
  final RestClient client = new RestClient(this);
  final TwoNodes nodes;

  private final Random random;
  private final Set<String> volumes = new LinkedHashSet<>();

  /** Ends a command or a driver before one of its writes. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** The part of a backup of the store that concerns volumes. */
  record Store(Map<ResourceType, List<ObjectNode>> byType) {}

  ModelCluster(LiveApi api, Random random) {
    this.nodes = new TwoNodes(api);
    this.random = random;
    nodes.repository = repositories::restore;
  }

  void createClaim(String claim, String volume, String node, String data) {
    nodes.createClaim(claim, volume, node);
    volumes.add(volume);
    nodes.agent(node, volume).home = data;
  }

  /** As with the reclaim policy Delete. */
  void deleteClaim(LocalClaim claim) {
    nodes.remove(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim.key());
    nodes.remove(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(claim.volume()));
    agent(claim).home = "";
  }

  Optional<LocalClaim> claim(String name) {
    return LocalClaim.list(nodes.admin).stream().filter(each -> each.key().name().equals(name)).findAny();
  }

  ModelAgent agent(LocalClaim claim) {
    return nodes.agent(claim.node(), claim.volume().name());
  }

  /** Kills whoever makes that write from now on, or else restarts the agents before it. */
  void failBefore(int write, boolean kills) {
    var writes = new AtomicInteger();
    nodes.beforeWrite = () -> {
      if (writes.incrementAndGet() == write) {
        if (kills) {
          throw new Killed();
        }
        NODES.forEach(node -> volumes.forEach(volume -> nodes.agent(node, volume).restart()));
      }
    };
  }

  /** Ends all transfers, and finishes the deletions that they have begun. */
  void settle() {
    drive();
    nodes.beforeWrite = () -> { };
    for (var type : STORED.subList(0, 2)) {
      nodes.admin.list(type, Selection.ALL).items().stream().filter(object -> ApiObject.of(object).isDeleting())
          .forEach(object -> nodes.remove(type, ObjectKey.of(object)));
    }
  }

  private void drive() {
    var drivers = new HashMap<String, TransferSteps>();
    var running = new ArrayList<>(nodes.admin.list(PersistentVolume.TYPE, Selection.ALL).stream()
        .filter(volume -> Transfer.running(volume).isPresent())
        .sorted(Comparator.comparing(PersistentVolumes::claim)).map(PersistentVolume::name).toList());
    volumes.addAll(running);
    for (int step = 0; !running.isEmpty(); step++) {
      assertTrue(step < 500, () -> "stuck at " + nodes.state(running.getFirst()).transfer());
      var volume = running.get(random.nextInt(running.size()));
      try {
        if (drivers.computeIfAbsent(volume, nodes::driver).step() instanceof Next.Done) {
          running.remove(volume);
        }
      } catch (Killed _) {
        drivers.remove(volume);
      } catch (InterruptedException interrupted) {
        throw new IllegalStateException(interrupted);
      }
      nodes.pass(Duration.ofSeconds(10));
    }
  }

  Store saveStore() {
    return new Store(STORED.stream().collect(Collectors.toMap(type -> type, this::stored)));
  }

  private List<ObjectNode> stored(ResourceType type) {
    return nodes.admin.list(type, Selection.ALL).items().stream()
        .filter(object -> !type.equals(ResourceTypes.CONFIG_MAPS) || Catalog.isRecord(ConfigMap.of(object))).toList();
  }

  /** The agents then clean up according to the restored annotations. */
  void restoreStore(Store saved) {
    for (var type : STORED) {
      stored(type).forEach(object -> nodes.remove(type, ObjectKey.of(object)));
      for (var object : saved.byType().getOrDefault(type, List.of())) {
        var copy = object.deepCopy();
        copy.withObjectProperty("metadata").remove(List.of("uid", "resourceVersion", "managedFields"));
        nodes.admin.create(type, ObjectKey.of(copy).namespace(), copy);
      }
    }
    for (var volume : nodes.admin.list(PersistentVolume.TYPE, Selection.ALL)) {
      Transfer.of(volume).ifPresent(last -> NODES.forEach(node -> nodes.agent(node, volume.name()).cleanUp(last)));
    }
  }

  /** Where a node has this data of a volume, as {@code --from-copy} takes it. */
  Optional<String> find(String volume, String data) {
    return NODES.stream().flatMap(node -> nodes.agent(node, volume).directories(volume).entrySet().stream()
        .filter(each -> each.getValue().equals(data)).map(each -> node + ":" + each.getKey().path())).findFirst();
  }

  private Inventory inventory(String node) {
    var used = new HashMap<String, Long>();
    var copies = new ArrayList<NodeCopy>();
    var movedTo = new HashMap<String, String>();
    for (var volume : volumes) {
      var agent = nodes.agent(node, volume);
      copies.addAll(agent.directories(volume).keySet());
      if (!agent.home.isEmpty()) {
        used.put(volume, -1L);
      }
      agent.movedTo.ifPresent(target -> movedTo.put(volume, target));
    }
    return new Inventory(used, List.of(), copies, movedTo);
  }

  /** Commands query the nodes in parallel. */
  @Override
  public synchronized Response send(Request request) {
    var target = request.target();
    if (request.method().equals("GET") && target.startsWith("/api/v1/persistentvolumes/")) {
      drive();
    }
    if (!target.contains("/proxy/")) {
      return nodes.send(request);
    }
    var node = target.split("/", -1)[4];
    if (request.method().equals("GET")) {
      return new Response(200, RecordJson.write(inventory(node)));
    }
    nodes.beforeWrite.run();
    var job = RecordJson.parse(new String(request.body(), UTF_8), Job.class);
    return new Response(200, RecordJson.write(repositories.run(job, volume -> nodes.agent(node, volume).home)));
  }

  @Override
  public StreamingResponse open(Request request) {
    return nodes.open(request);
  }
}
