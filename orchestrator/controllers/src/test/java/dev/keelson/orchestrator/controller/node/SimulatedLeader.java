package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the real {@link NodeFencer}s. Time passes during their requests, and another leader may take over meanwhile. */
final class SimulatedLeader {
  final SimulatedMachine machine;
  private final FailoverSimulation world;
  private final ApiClient client;
  private final Map<String, NodeFencer> fencers = new HashMap<>();
  private SimulatedObjects cache;
  private long staleUntil;
  private boolean waiting;

  SimulatedLeader(SimulatedMachine machine, FailoverSimulation world) {
    this.machine = machine;
    this.world = world;
    cache = world.objects.snapshot();
    client = (ApiClient) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> request(method.getName(), (ObjectType<?>) arguments[0], arguments));
  }

  void holdCache(long until) {
    staleUntil = until;
  }

  void step(String node) {
    if (waiting || !machine.isActive()) {
      return;
    }
    if (world.now() >= staleUntil) {
      cache = world.objects.snapshot();
    }
    var fencer = fencers.computeIfAbsent(node,
        _ -> new NodeFencer(client, EventRecorder.NONE, () -> Instant.EPOCH, machine, _ -> Stream.empty()));
    waiting = true;
    var _ = world.attempt(() -> fencer.check(
        cache.get(Node.TYPE, node), cache.find(Lease.TYPE, node).orElse(Lease.ABSENT), cache.podsOn(node)));
    waiting = false;
  }

  private Object request(String method, ObjectType<?> type, Object[] arguments) {
    world.delayLeader();
    world.requireMajority();
    return switch (method) {
      case "get" -> world.objects.get(type, ((ObjectKey) arguments[1]).name());
      case "update" -> arguments[1] instanceof Lease lease ? world.revoke(lease)
          : world.objects.update(type, (ApiObject) arguments[1]);
      case "deleteIfThere" -> delete((ObjectKey) arguments[1], (Deletion) arguments[2]);
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private boolean delete(ObjectKey key, Deletion deletion) {
    return world.objects.delete(Pod.TYPE, key.name(), world.has(PlantedBug.DELETION_IGNORES_VERSION)
        ? Deletion.usual().ifUid(deletion.uid().orElseThrow()) : deletion);
  }
}
