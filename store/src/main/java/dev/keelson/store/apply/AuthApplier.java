package dev.keelson.store.apply;

import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.AuthResult;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.row.AuthRows;
import dev.keelson.store.row.RowKey;
import java.util.Map;
import java.util.function.Function;

/** Applies changes of users and roles, on the applying thread. They are few, so they are also kept in memory. */
final class AuthApplier {
  private AuthState state;

  AuthApplier(RowReader reading) {
    state = AuthRows.read(reading);
  }

  Reply apply(Draft draft, AuthCommand command) {
    return switch (state.apply(command)) {
      case AuthResult.Refused(var reason) -> new Reply.Refused(draft.revision(), new Refusal.Auth(reason));
      case AuthResult.To(var next) -> {
        if (!next.equals(state)) {
          write(draft, next);
          state = next;
          draft.addEffect(new EntryEffect.AuthChanged(next));
        }
        yield new Reply.Done(draft.revision());
      }
    };
  }

  private void write(Draft draft, AuthState next) {
    draft.batch().put(RowKey.auth(), AuthRows.settingsRow(next));
    write(draft, state.users(), next.users(), RowKey::user, AuthRows::row);
    write(draft, state.roles(), next.roles(), RowKey::role, AuthRows::row);
  }

  private static <T> void write(
      Draft draft, Map<String, T> before, Map<String, T> after, Function<String, byte[]> key,
      Function<T, byte[]> row) {
    before.keySet().stream().filter(name -> !after.containsKey(name))
        .forEach(name -> draft.batch().delete(key.apply(name)));
    after.forEach((name, one) -> {
      if (!one.equals(before.get(name))) {
        draft.batch().put(key.apply(name), row.apply(one));
      }
    });
  }
}
