package dev.keelson.orchestrator.operations.backup;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.operations.backup.volume.ClusterVolumes;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Schedule} in {@code keelson server}, and publishes its state.
 *
 * @param name the name of the server and of its node
 */
public record ScheduledBackups(ScheduleFlags flags, ServerFiles files, String name, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

  /** The time between checks. It also delays the first backup, which would otherwise slow down startup. */
  private static final Duration TICK = Duration.ofMinutes(1);

  public void start(RunningMember member, ApiServer server, Closer closing) {
    var client = (RestClient) server.client(User.SERVER);
    var events = closing.add(EventWriter.start(client, clock)).recorder(new EventSource("keelson-backup", name));
    var node = Node.TYPE.create();
    node.editMetadata().setName(name).setUid(name); // as in the events of a kubelet
    var saver = new Saver(files, member.kv()::state, new DiskSpace(files.dataDirectory()), clock, LOG::info)
        .with(new ClusterVolumes(flags.kubeconfig(files.certDir()), clock, LOG::info));
    var state = new BackupState(files.dataDirectory());
    try {
      state.record(flags.namedFiles());
    } catch (IOException unwritable) { // a server with a full disk has to start
      LOG.warn("Backups may lack files that flags name, until the next start: {}", Causes.of(unwritable));
    }
    var schedule = new Schedule(flags.interval(), flags.targets(), saver, state, clock,
        message -> events.record(node, EventType.WARNING, "BackupFailed", "Backup failed: " + message));
    var report = new BackupReport(schedule, clock);
    member.reports().extend(report::addTo);
    server.workMetrics().add(report.families());
    if (flags.interval().isPositive()) {
      var pause = TICK.compareTo(schedule.interval()) < 0 ? TICK : schedule.interval();
      // It needs a platform thread, because it compresses and reads RocksDB for a long time.
      var worker = Workers.SYSTEM.named("backup").onPlatformThread().firstAfter(pause)
          .onFailure(failed -> LOG.warn("Failed to check whether a backup is due; will retry", failed))
          .repeat(pause, () -> {
            files.ensureSecret(client);
            schedule.tick();
          });
      closing.add(worker::cancel);
    }
  }
}
