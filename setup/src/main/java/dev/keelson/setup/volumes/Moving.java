package dev.keelson.setup.volumes;

import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.operations.volume.Transfers;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Requests moves, and follows transfers while the servers carry them out. */
public record Moving(RestClient client, Consumer<String> out) {
  /** Returns when the claim and the others of its pods have moved. With an empty node, one is chosen. */
  public void move(ObjectKey claim, String node) throws IOException, InterruptedException {
    var volumes = new Transfers(client).move(claim, node);
    volumes.stream().map(name -> PersistentVolumes.claim(volume(name))).filter(other -> !other.equals(claim))
        .forEach(other -> out.accept("Moving " + other + " too, because it shares a pod with " + claim));
    for (var name : volumes) {
      follow(name);
    }
  }

  /** Throws if the transfer of that volume fails. */
  void follow(String name) throws IOException, InterruptedException {
    var claim = PersistentVolumes.claim(volume(name));
    new Transfers(client).await(name, line -> out.accept(claim + ": " + line));
    Transfer.of(volume(name)).ifPresent(done -> out.accept(done.kind() == Transfer.Kind.MOVE
        ? "Moved " + claim + " to " + done.target() : "Restored " + claim + " on " + done.target() + source(done)));
  }

  /** It is an older backup than the chosen one if retention has deleted that. */
  private String source(Transfer done) {
    return new Catalog(client).all().stream().flatMap(record -> record.copies().stream())
        .filter(copy -> done.snapshots().equals(List.of(copy.snapshot()))).findFirst()
        .map(copy -> " from the backup of " + copy.time()).orElse("");
  }

  private PersistentVolume volume(String name) {
    return client.get(PersistentVolume.TYPE, ObjectKey.of(name));
  }
}
