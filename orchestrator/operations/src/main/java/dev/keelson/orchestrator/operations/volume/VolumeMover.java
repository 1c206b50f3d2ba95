package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Requests moves, and prints the progress of transfers while the servers carry them out. */
public record VolumeMover(RestClient client, Consumer<String> out) {
  /** Returns when the claim and the others of its pods have moved. With an empty node, one is chosen. */
  public void move(ObjectKey claim, String node) throws IOException, InterruptedException {
    for (var name : start(claim, node)) {
      follow(name);
    }
  }

  /** Like {@link #move}, and makes the claims replicated ones. Returns when each has two current copies. */
  public void replicate(ObjectKey claim, String node) throws IOException, InterruptedException {
    for (var name : start(claim, node, new Transfer.Move(true))) {
      follow(name);
      var _ = new ReplicaMover(client, PersistentVolumes.claim(volume(name)), out).follow(Wait.forever());
    }
  }

  /** Starts a move without waiting, and returns the names of the volumes. */
  public List<String> start(ObjectKey claim, String node) throws IOException, InterruptedException {
    return start(claim, node, new Transfer.Move());
  }

  private List<String> start(ObjectKey claim, String node, Transfer.Move work)
      throws IOException, InterruptedException {
    var volumes = new Transfers(client).move(claim, node, work);
    volumes.stream().map(name -> PersistentVolumes.claim(volume(name))).filter(other -> !other.equals(claim))
        .forEach(other -> out.accept("Moving " + other + " too, because it shares a pod with " + claim));
    return volumes;
  }

  /** See {@link TransferWatch#awaitCopy}. */
  public void followCopy(String name) throws IOException, InterruptedException {
    watch(name).awaitCopy();
  }

  /** Prints the progress of a volume's transfer until it ends. Throws if it fails. */
  public void follow(String name) throws IOException, InterruptedException {
    watch(name).awaitEnd();
    var volume = volume(name);
    var claim = PersistentVolumes.claim(volume);
    Transfer.of(volume).ifPresent(done -> out.accept(switch (done.work()) {
      case Transfer.Move _ -> "Moved " + claim + " to " + done.target();
      case Transfer.Restore restore -> "Restored " + claim + " on " + done.target() + source(restore);
      case Transfer.Adopt _ -> "Restored " + claim + " on " + done.target() + " from the copy on that node";
    }));
  }

  /** A restore into a new claim that fails at once may have deleted its volume already. */
  private TransferWatch watch(String name) {
    var claim = client.find(PersistentVolume.TYPE, ObjectKey.of(name))
        .map(volume -> PersistentVolumes.claim(volume).toString()).orElse(name);
    return new TransferWatch(client, name, line -> out.accept(claim + ": " + line));
  }

  /** Names the backup that was used. It is an older one if the chosen one is gone and the user has allowed that. */
  private String source(Transfer.Restore done) {
    return new Catalog(client).all().stream().flatMap(record -> record.copies().stream())
        .filter(copy -> done.snapshots().equals(List.of(copy.snapshot()))).findFirst()
        .map(copy -> " from the backup of " + copy.time()).orElse("");
  }

  private PersistentVolume volume(String name) {
    return client.get(PersistentVolume.TYPE, ObjectKey.of(name));
  }
}
