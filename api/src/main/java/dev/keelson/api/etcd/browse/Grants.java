package dev.keelson.api.etcd.browse;

import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.Permission;
import dev.keelson.store.model.KeyRange;
import java.util.List;

/**
 * The permissions of a user at one moment. Ranges are in order and do not overlap.
 *
 * @param root also true for everybody while authentication is disabled
 */
record Grants(boolean root, List<KeyRange> readable, List<KeyRange> writable) {
  static Grants of(AuthState state, String user) {
    return state.enabled()
        ? new Grants(state.isRoot(user), state.permitted(user, Permission.Kind.READ),
            state.permitted(user, Permission.Kind.WRITE))
        : new Grants(true, List.of(KeyRange.ALL), List.of(KeyRange.ALL));
  }
}
