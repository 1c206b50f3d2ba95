package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.backup.Backups;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Runs the steps of moves and restores. The job's thread holds the volume's lock, and calls only due steps. */
final class TransferRunner {
  private static final Duration SEAL_PAUSE = Duration.ofMillis(100);

  private final VolumeCopies copies;
  private final Jail jail;
  private final Backups backups;
  private final Sender sender;
  /** The receivers of incoming moves, by volume name. */
  private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();

  TransferRunner(VolumeCopies copies, Jail jail, Backups backups, long bandwidth) {
    this.copies = copies;
    this.jail = jail;
    this.backups = backups;
    this.sender = new Sender(copies, jail, bandwidth);
  }

  Map<String, String> run(Job job, Transfer transfer, Consumer<String> progress)
      throws IOException, InterruptedException {
    var item = job.items().getFirst();
    var incoming = TransferCopy.of(job, TransferCopy.Role.INCOMING);
    switch (job.kind()) {
      case RESTORE -> {
        return Map.of(item.volume(), restore(job, incoming, progress));
      }
      case RECEIVE -> prepareReceiver(job, item, incoming);
      case SEND -> sender.send(job, progress);
      case SEAL -> seal(incoming.withRole(TransferCopy.Role.HELD), progress);
      case SEND_LAST -> sender.sendLast(job, progress);
      case FLUSH -> {
        flush(transfer, item, incoming);
        return Map.of(item.volume(), VolumeHomes.data(copies.homes().home(item.volume()), item.sized()).toString());
      }
      case ACTIVATE -> copies.activate(incoming, newCopy(transfer, incoming));
      default -> throw new IllegalArgumentException(job.kind() + " is not a step of a transfer");
    }
    return Map.of();
  }

  /** An adopted copy stays where it is until the commit, because an abort deletes the incoming one. */
  private Path newCopy(Transfer transfer, TransferCopy incoming) throws IOException {
    return transfer.work() instanceof Transfer.Adopt(var setAside) ? copies.adoptableCopy(incoming.volume(), setAside)
        : copies.path(incoming);
  }

  private void flush(Transfer transfer, JobItem item, TransferCopy incoming) throws IOException, InterruptedException {
    var copy = newCopy(transfer, incoming);
    if (transfer.isMove() && !drain(item.volume())) {
      throw new IOException("the last pass failed, or the agent has restarted since; start the move again");
    }
    if (!(transfer.work() instanceof Transfer.Adopt)) {
      WriteGuard.sync(copies.homes().open(copy, item.sized()));
    } else if (!Files.isDirectory(copy)) {
      throw new IOException(copy + " no longer exists; choose a copy that \"keelson volumes\" lists");
    }
  }

  private String restore(Job job, TransferCopy incoming, Consumer<String> progress) throws IOException,
      InterruptedException {
    var volumes = copies.homes().directory();
    var data = copies.createPartial(incoming, job.items().getFirst());
    var snapshot =
        WriteGuard.during(data, volumes, Thread.currentThread()::interrupt, () -> backups.restore(job, data, progress));
    WriteGuard.sync(data);
    copies.promotePartial(incoming);
    return snapshot;
  }

  private void prepareReceiver(Job job, JobItem item, TransferCopy incoming) throws IOException, InterruptedException {
    var known = receivers.get(item.volume());
    if (known != null && known.accepts(job.transfer(), job.peer().token())) {
      return;
    }
    if (copies.has(incoming)) {
      if (known != null) {
        return; // It has been flushed, and must not change again.
      }
      // After a power cut, files can have the right size and mtime but lack their content.
      throw new IOException("the target's agent has restarted during the copy; start the move again");
    }
    stopStreams(item.volume());
    var volumes = copies.homes().directory();
    Receiver.prepare(volumes);
    copies.createPartial(incoming, item);
    copies.promotePartial(incoming);
    var data = copies.homes().open(copies.path(incoming), item.sized());
    receivers.put(item.volume(), new Receiver(jail, volumes, data, job));
  }

  /** Needs no lock. */
  Optional<Receiver> receiver(String transfer, String token) {
    return receivers.values().stream().filter(receiver -> receiver.accepts(transfer, token)).findAny();
  }

  private void seal(TransferCopy held, Consumer<String> progress) throws IOException, InterruptedException {
    var _ = Wait.forever().every(SEAL_PAUSE).until(() -> {
      var users = copies.seal(held);
      if (!users.isEmpty()) {
        progress.accept("waiting for pod " + users.getFirst().name() + " to stop");
      }
      return users.isEmpty();
    });
  }

  private boolean drain(String volume) throws IOException, InterruptedException {
    var receiver = receivers.get(volume);
    return receiver != null && receiver.drain();
  }

  private void stopStreams(String volume) {
    Optional.ofNullable(receivers.remove(volume)).ifPresent(Receiver::stop);
  }

  void cleanUp(String volume, CleanupPlan plan) throws IOException, InterruptedException {
    if (!plan.mustWait()) {
      stopStreams(volume);
      sender.forget(volume);
      copies.cleanUp(volume, plan);
    }
  }
}
