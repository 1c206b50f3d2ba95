package dev.keelson.store.row;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.Role;
import dev.keelson.store.auth.User;
import dev.keelson.store.command.AuthCommandCodec;
import dev.keelson.store.command.FieldReader;
import dev.keelson.store.command.FieldWriter;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Encodes users and roles: a row for each, and one for the global settings. */
public final class AuthRows {
  private AuthRows() {}

  /** Reads the settings, and all users and roles. */
  public static AuthState read(RowReader reading) {
    byte[] settings = reading.get(RowKey.auth());
    if (settings == null) {
      return AuthState.INITIAL;
    }
    var in = new FieldReader(settings, 0, settings.length);
    return new AuthState(in.octet() == 1, in.number(), in.bytes(),
        all(reading, RowKey.userStart(), RowKey.userEnd(), AuthRows::user, User::name),
        all(reading, RowKey.roleStart(), RowKey.roleEnd(), AuthRows::role, Role::name));
  }

  /** Encodes the global settings. */
  public static byte[] settingsRow(AuthState state) {
    return new FieldWriter().octet(state.enabled() ? 1 : 0).number(state.revision()).bytes(state.secret())
        .toByteArray();
  }

  public static byte[] row(User user) {
    return new FieldWriter().text(user.name()).text(user.passwordHash()).list(user.roles(), FieldWriter::text)
        .number(user.since()).toByteArray();
  }

  public static byte[] row(Role role) {
    return new FieldWriter().text(role.name()).list(role.permissions(), AuthCommandCodec::write).toByteArray();
  }

  private static User user(FieldReader in) {
    return new User(in.text(), in.text(), in.list(FieldReader::text), in.number());
  }

  private static Role role(FieldReader in) {
    return new Role(in.text(), in.list(AuthCommandCodec::readPermission));
  }

  private static <T> SortedMap<String, T> all(
      RowReader reading, byte[] from, byte[] to, Function<FieldReader, T> decode, Function<T, String> name) {
    var all = new TreeMap<String, T>();
    try (Rows rows = reading.rows(from, to)) {
      for (; rows.valid(); rows.next()) {
        byte[] value = rows.value();
        T one = decode.apply(new FieldReader(value, 0, value.length));
        all.put(name.apply(one), one);
      }
    }
    return all;
  }
}
