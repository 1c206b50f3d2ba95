package dev.keelson.api.etcd.v2.auth;

import dev.keelson.base.GoJson;
import java.util.List;

/**
 * A v2 role, stored in the tree in etcd's format: the patterns of the keys that may be read and written. A pattern that
 * ends with {@code *} matches all keys with that prefix.
 */
record Role(String name, NameList read, NameList write) {
  private static final NameList EVERYTHING = NameList.of(List.of("/*"));
  private static final String ANY = "*";

  /** The root role, which allows everything and is not stored in the tree. */
  static final Role ROOT = new Role("root", EVERYTHING, EVERYTHING);

  /** The permissions of unauthenticated users; initially everything is allowed. */
  static final Role GUEST = new Role("guest", EVERYTHING, EVERYTHING);

  /** A request to create or change a role. */
  record Desired(Role role, Role grant, Role revoke) {
    static Desired read(byte[] json) {
      var fields = JsonFields.read(json);
      var name = fields.text("role");
      return new Desired(permissions(name, fields, "permissions"), permissions(name, fields, "grant"),
          permissions(name, fields, "revoke"));
    }

    boolean changes() {
      return grant.permitsAny() || revoke.permitsAny();
    }
  }

  static Role decode(byte[] json) {
    var fields = JsonFields.read(json);
    return permissions(fields.text("role"), fields, "permissions");
  }

  private static Role permissions(String name, JsonFields fields, String which) {
    var keys = fields.object(which).object("kv");
    return new Role(name, keys.names("read"), keys.names("write"));
  }

  byte[] encode() {
    var json = new GoJson();
    write(json);
    return json.bytes();
  }

  void write(GoJson json) {
    json.openObject().name("role").text(name).name("permissions").openObject().name("kv").openObject();
    read.write(json.name("read"));
    write.write(json.name("write"));
    json.closeObject().closeObject().closeObject();
  }

  boolean permitsAny() {
    return !read.isEmpty() || !write.isEmpty();
  }

  /**
   * Whether a request is allowed.
   *
   * @param key the path as requested, including a trailing slash
   * @param recursive whether it affects everything below the key; then a pattern must match all of that too
   */
  boolean permits(String key, boolean writes, boolean recursive) {
    return name.equals(ROOT.name) || (writes ? write : read).list().stream().anyMatch(pattern -> pattern.endsWith(ANY)
        ? key.startsWith(pattern.substring(0, pattern.length() - 1))
        : !recursive && key.equals(pattern) && !pattern.isEmpty());
  }

  Role updatedBy(Desired desired) {
    var reads = read.with(desired.grant.read, pattern -> refuseDuplicate("read", pattern));
    var writes = write.with(desired.grant.write, pattern -> refuseDuplicate("write", pattern));
    return new Role(name, reads.without(desired.revoke.read, _ -> { }), writes.without(desired.revoke.write, _ -> { }));
  }

  private static void refuseDuplicate(String access, String pattern) {
    throw new AuthRefusal(409, "auth: Granting duplicate " + access + " permission " + pattern);
  }
}
