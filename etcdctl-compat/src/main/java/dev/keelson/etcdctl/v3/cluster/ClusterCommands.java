package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defines the commands that inspect and maintain a cluster. */
public final class ClusterCommands {
  private static final Flag CLUSTER = Flag.bool("cluster", "run on all members instead of only --endpoints");

  private ClusterCommands() {}

  public static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "endpoint health" -> new Command<>(
          path, "[options]", "Check the health of each endpoint", List.of(CLUSTER),
          List.of("etcdctl endpoint health --cluster"), HealthCommand::run);
      case "endpoint status" -> new Command<>(
          path, "[options]", "Show the version, database size and Raft state of each endpoint", List.of(CLUSTER),
          List.of("etcdctl endpoint status --cluster -w table"), StatusCommand::run);
      case "endpoint hashkv" -> new Command<>(
          path, "[options]", "Print a hash of each endpoint's keys and their history",
          List.of(CLUSTER, Flag.number("rev", 0, "hash the history up to this revision (0: the current revision)")),
          List.of("etcdctl endpoint hashkv --cluster"), HashCommand::run);
      case "defrag" -> new Command<>(
          path, "[options]", "Release unused disk space on each endpoint",
          List.of(CLUSTER, Flag.text("data-dir", "", "defragment this data directory of a stopped member instead")),
          List.of("etcdctl defrag --cluster"), DefragCommand::run);
      case "alarm list" -> new Command<>(
          path, "", "List the active alarms", List.of(), List.of("etcdctl alarm list"), AlarmCommands::list);
      case "alarm disarm" -> new Command<>(
          path, "", "Clear the active alarms", List.of(), List.of("etcdctl alarm disarm"), AlarmCommands::disarm);
      case "downgrade validate" -> new Command<>(
          path, "<TARGET_VERSION>", "Check whether the cluster can be downgraded", List.of(),
          List.of("etcdctl downgrade validate 3.6"), DowngradeCommands::validate);
      case "downgrade enable" -> new Command<>(
          path, "<TARGET_VERSION>", "Keep the cluster's data readable for the previous version", List.of(),
          List.of("etcdctl downgrade enable 3.6"), DowngradeCommands::enable);
      case "downgrade cancel" -> new Command<>(
          path, "", "Cancel the downgrade", List.of(), List.of("etcdctl downgrade cancel"), DowngradeCommands::cancel);
      case "move-leader" -> new Command<>(
          path, "<transferee-member-id>", "Make another member the leader", List.of(),
          List.of("etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 move-leader 8211f1d0f64f3269"),
          MoveLeaderCommand::run);
      case "snapshot save" -> new Command<>(
          path, "<filename>", "Save a snapshot of a member's data to a file", List.of(),
          List.of("etcdctl --endpoints=127.0.0.1:2379 snapshot save backup.db"), SnapshotCommand::run);
      case "migrate", "snapshot restore", "snapshot status" -> OfflineCommands.find(path);
      default -> MemberCommands.find(path);
    };
  }
}
