package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.row.AlarmRow;
import dev.keelson.store.row.RowKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies alarms and refuses commands that an active alarm forbids. The alarms are also kept in memory, because every
 * command checks them. Only the applying thread uses it.
 *
 * <p>This differs from etcd on purpose: where etcd's NOSPACE check at apply time lets the write through and only
 * reports an error to the client, every member here refuses writes that take space, so that the reply and the state
 * agree.
 */
final class AlarmApplier {
  private final Set<Alarm> alarms = new LinkedHashSet<>();

  AlarmApplier(RowReader reading) {
    try (Rows rows = reading.rows(RowKey.alarmStart(), RowKey.alarmEnd())) {
      for (; rows.valid(); rows.next()) {
        alarms.add(AlarmRow.decode(rows.key(0)));
      }
    }
  }

  Optional<Refusal> refusal(Command command) {
    if (alarms.isEmpty()) {
      return Optional.empty();
    }
    if (isActive(Alarm.Kind.CORRUPT) && refusedWhenCorrupt(command)) {
      return Optional.of(new Refusal.Corrupt());
    }
    return isActive(Alarm.Kind.NOSPACE) && takesSpace(command) ? Optional.of(new Refusal.NoSpace()) : Optional.empty();
  }

  Reply raise(Draft draft, Alarm alarm) {
    if (alarm.kind() == Alarm.Kind.NONE) {
      return new Reply.Alarms(draft.revision(), List.of());
    }
    if (alarms.add(alarm)) {
      draft.batch().put(RowKey.alarm(alarm), RowKey.NOTHING);
    }
    return new Reply.Alarms(draft.revision(), List.of(alarm));
  }

  Reply disarm(Draft draft, Alarm alarm) {
    if (!alarms.remove(alarm)) {
      return new Reply.Alarms(draft.revision(), List.of());
    }
    draft.batch().delete(RowKey.alarm(alarm));
    return new Reply.Alarms(draft.revision(), List.of(alarm));
  }

  private boolean isActive(Alarm.Kind kind) {
    return alarms.stream().anyMatch(alarm -> alarm.kind() == kind);
  }

  private static boolean refusedWhenCorrupt(Command command) {
    return switch (command) {
      case Command.Put _, Command.DeleteRange _, Command.Txn _, Command.Compact _, Command.GrantLease _,
          Command.RevokeLease _ -> true;
      case Command.CheckpointLeases _, Command.RaiseAlarm _, Command.DisarmAlarm _, Command.BootstrapMembers _,
          Command.PublishMember _, Command.AddMember _, Command.RemoveMember _, Command.PromoteMember _,
          Command.ChangeMember _, Command.Tree _, Command.Auth _, Command.Restore _, Command.RaiseFormat _ -> false;
    };
  }

  /** Ignores the v2 tree, because etcd's alarms never apply to its v2 API. */
  private static boolean takesSpace(Command command) {
    return switch (command) {
      case Command.Put _, Command.GrantLease _ -> true;
      case Command.Txn txn -> containsPut(txn);
      case Command.DeleteRange _, Command.Compact _, Command.RevokeLease _, Command.CheckpointLeases _,
          Command.RaiseAlarm _, Command.DisarmAlarm _, Command.BootstrapMembers _, Command.PublishMember _,
          Command.AddMember _, Command.RemoveMember _, Command.PromoteMember _, Command.ChangeMember _,
          Command.Tree _, Command.Auth _, Command.Restore _, Command.RaiseFormat _ -> false;
    };
  }

  /** Checks both branches, so that the client gets the same response before and after the compares change. */
  private static boolean containsPut(Command.Txn txn) {
    return txn.success().stream().anyMatch(AlarmApplier::containsPut) || txn.failure().stream()
        .anyMatch(AlarmApplier::containsPut);
  }

  private static boolean containsPut(Operation operation) {
    return switch (operation) {
      case Operation.Put _ -> true;
      case Operation.Nested(var txn) -> containsPut(txn);
      case Operation.Range _, Operation.Delete _ -> false;
    };
  }
}
