package dev.keelson.orchestrator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.volume.data.ReplicaEdits;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The record in the simulation. A write can be on its way for any time, and its response can be lost. */
final class ModelStore {
  final List<Write> onTheirWay = new ArrayList<>();

  private final PlantedFault fault;
  private Replicas replicas;

  /** @param node empty for a server */
  record Write(String node, Replicas next, Consumer<Optional<Replicas>> response) {}

  ModelStore(Replicas first, PlantedFault fault) {
    this.replicas = first;
    this.fault = fault;
  }

  Replicas read() {
    return replicas;
  }

  void deliver(Write write) {
    if (write.next.epoch() != replicas.epoch() && fault != PlantedFault.NO_COMPARE) {
      write.response.accept(Optional.empty());
      return;
    }
    if (!write.node.isEmpty() && fault == PlantedFault.NONE) {
      assertEquals(Optional.empty(), new ReplicaEdits(write.node, replicas, write.next).violation(),
          () -> "admission refuses " + write.next + " after " + replicas);
    }
    replicas = write.next.nextEpoch();
    write.response.accept(Optional.of(replicas));
  }
}
