package dev.keelson.orchestrator.operations.status;

import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.server.ApiServer;
import java.util.Set;

/**
 * Disconnects clients while this server is short of disk space, and records events about all members' shortages. The
 * member calls it back; {@code suspended} belongs to the replica's loop.
 */
public final class DiskShortage {
  private final LocalMembers members;
  private final ServerEvents events;
  private Set<Long> suspended = Set.of(); // the members that have stopped serving because their disks are full

  private DiskShortage(LocalMembers members, ServerEvents events) {
    this.members = members;
    this.events = events;
  }

  public static void watch(ApiServer server, LocalMembers members, String ownName, ServerEvents events) {
    server.suspension().suspendWhile(members::isAside);
    members.onSteppedAside(new DiskShortage(members, events)::othersChanged);
    members.onOwnDisk((change, freeBytes) -> {
      var free = "; its disk has " + (freeBytes >> 20) + " MiB free";
      switch (change) {
        case STEPPED_ASIDE -> server.suspension().disconnectClients();
        case CAUGHT_UP -> events.record(ownName, EventType.NORMAL, "CaughtUp", "The server serves again" + free);
        case ALARM_CLEARED ->
            events.record(ownName, EventType.NORMAL, "DiskAlarmCleared", "The server has disarmed NOSPACE" + free);
      }
    });
  }

  /** Records an event for each newly suspended member, which cannot write one itself. Runs on the leader. */
  private void othersChanged(Set<Long> now) {
    var added = now.stream().filter(id -> !suspended.contains(id)).toList();
    suspended = now;
    if (!added.isEmpty()) {
      var _ = members.listLocally().thenAccept(all -> all.stream().filter(member -> added.contains(member.id()))
          .forEach(member -> events.record(member.name(), EventType.WARNING, "SteppedAside",
              "The server's free disk space fell below 128 MiB, and a majority has room; it serves again at 256 MiB")));
    }
  }
}
