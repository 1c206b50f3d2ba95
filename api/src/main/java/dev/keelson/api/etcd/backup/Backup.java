package dev.keelson.api.etcd.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.keelson.api.etcd.bolt.BoltWriter;
import dev.keelson.api.proto.auth.Permission;
import dev.keelson.api.proto.auth.Role;
import dev.keelson.api.proto.auth.User;
import dev.keelson.api.proto.auth.UserAddOptions;
import dev.keelson.api.proto.etcd.AlarmMember;
import dev.keelson.api.proto.etcd.AlarmType;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.View;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Lease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Writes a view of the store as an etcd database, bucket by bucket. Keys keep their revisions but lose their history:
 * the database is marked as compacted at its revision. Members are left out, because restoring starts a new cluster.
 */
final class Backup {
  static final String FILE = "db";

  private static final byte[] NOTHING = {};
  private static final byte[] YES = {1};
  private static final byte[] NO = {0};

  private final View view;
  private final Path directory;

  private Backup(View view, Path directory) {
    this.view = view;
    this.directory = directory;
  }

  /** Writes {@link #FILE} into an empty directory, which also holds temporary files. */
  static void write(View view, Path directory) throws IOException {
    var backup = new Backup(view, directory);
    try (var channel = FileChannel.open(
        directory.resolve(FILE), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      AuthState auth = view.auth();
      new BoltWriter(channel)
          .bucket("alarm", backup::alarms)
          .bucket("auth", bucket -> {
            bucket.put(name("authEnabled"), auth.enabled() ? YES : NO);
            bucket.put(name("authRevision"), number(auth.revision()));
          })
          .bucket("authRoles", bucket -> roles(auth, bucket))
          .bucket("authUsers", bucket -> users(auth, bucket))
          .bucket("cluster", _ -> {})
          .bucket("key", backup::keys)
          .bucket("lease", backup::leases)
          .bucket("members", _ -> {})
          .bucket("members_removed", _ -> {})
          .bucket("meta", backup::meta)
          .finish();
    }
  }

  private void keys(BoltWriter.Bucket bucket) throws IOException {
    var disk = new DiskReserve(directory, DiskReserve.FREE_BYTES_MIN);
    try (var sorted = new RevisionSorter(directory)) {
      view.export(KeyRange.ALL, kv -> {
        disk.take(kv.wireSize());
        sorted.add(kv);
      });
      long newest = sorted.mergeInto((revision, sub, message) -> {
        disk.take(message.length);
        bucket.put(revisionKey(revision, sub), message);
      });
      if (newest < view.revision()) {
        tombstone(bucket);
      }
    }
  }

  /** etcd's tools report the revision of the last row of keys, so the store's revision needs a row. */
  private void tombstone(BoltWriter.Bucket bucket) throws IOException {
    byte[] name = Arrays.copyOf(revisionKey(view.revision(), 0), 2 * Long.BYTES + 2);
    name[name.length - 1] = 't';
    byte[] key = deletedKey().array();
    bucket.put(name, message(out -> out.writeByteArray(1, key)));
  }

  /** Returns a key that the last revision deleted or, if there is none (as after a restore), any absent key. */
  private Bytes deletedKey() {
    List<Bytes> deleted = new ArrayList<>();
    var _ = view.history(view.revision(), (_, key) -> {
      if (deleted.isEmpty()) {
        deleted.add(key);
      }
      return false;
    }, false, Integer.MAX_VALUE);
    Bytes key = deleted.isEmpty() ? Bytes.wrap(new byte[1]) : deleted.getFirst();
    while (exists(key)) {
      key = Bytes.wrap(Arrays.copyOf(key.array(), key.size() + 1));
    }
    return key;
  }

  private boolean exists(Bytes key) {
    return view.range(RangeQuery.all(KeyRange.single(key)), Long.MAX_VALUE) instanceof RangeOutcome.Held(var result)
        && result.count() > 0;
  }

  private void leases(BoltWriter.Bucket bucket) throws IOException {
    // IDs are signed numbers, but bbolt orders rows by unsigned bytes.
    for (Lease lease : view.leases().stream().sorted(Comparator.comparing(Lease::id, Long::compareUnsigned)).toList()) {
      bucket.put(number(lease.id()), message(out -> {
        out.writeInt64(1, lease.id());
        out.writeInt64(2, lease.ttlSeconds());
        out.writeInt64(3, lease.remainingSeconds());
      }));
    }
  }

  private void alarms(BoltWriter.Bucket bucket) throws IOException {
    var rows = view.alarms().stream().map(Backup::message).sorted(Arrays::compareUnsigned).toList();
    for (byte[] row : rows) {
      bucket.put(row, NOTHING);
    }
  }

  private void meta(BoltWriter.Bucket bucket) throws IOException {
    byte[] compacted = revisionKey(view.revision(), 0);
    bucket.put(name("consistent_index"), number(view.applied().index()));
    bucket.put(name("finishedCompactRev"), compacted);
    bucket.put(name("scheduledCompactRev"), compacted);
    bucket.put(name("term"), number(view.applied().term()));
  }

  private static void users(AuthState auth, BoltWriter.Bucket bucket) throws IOException {
    for (var user : auth.users().values()) {
      bucket.put(name(user.name()), User.newBuilder()
          .setName(ByteString.copyFromUtf8(user.name()))
          .setPassword(ByteString.copyFromUtf8(user.passwordHash()))
          .addAllRoles(user.roles())
          .setOptions(UserAddOptions.newBuilder().setNoPassword(user.passwordHash().isEmpty()))
          .build().toByteArray());
    }
  }

  private static void roles(AuthState auth, BoltWriter.Bucket bucket) throws IOException {
    for (var role : auth.roles().values()) {
      var message = Role.newBuilder().setName(ByteString.copyFromUtf8(role.name()));
      role.permissions().forEach(permission -> message.addKeyPermission(Permission.newBuilder()
          .setPermType(type(permission.kind()))
          .setKey(ByteString.copyFrom(permission.key().array()))
          .setRangeEnd(ByteString.copyFrom(permission.rangeEnd().array()))));
      bucket.put(name(role.name()), message.build().toByteArray());
    }
  }

  private static Permission.Type type(dev.keelson.store.auth.Permission.Kind kind) {
    return switch (kind) {
      case READ -> Permission.Type.READ;
      case WRITE -> Permission.Type.WRITE;
      case READWRITE -> Permission.Type.READWRITE;
    };
  }

  private static AlarmType type(Alarm.Kind kind) {
    return switch (kind) {
      case NONE -> AlarmType.NONE;
      case NOSPACE -> AlarmType.NOSPACE;
      case CORRUPT -> AlarmType.CORRUPT;
    };
  }

  private static byte[] message(Alarm alarm) {
    return AlarmMember.newBuilder()
        .setMemberID(alarm.memberId()).setAlarm(type(alarm.kind())).build().toByteArray();
  }

  /** Writes fields of a message that has no class here. */
  @FunctionalInterface
  private interface Fields {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  private static byte[] message(Fields fields) throws IOException {
    var bytes = ByteString.newOutput();
    var out = CodedOutputStream.newInstance(bytes);
    fields.writeTo(out);
    out.flush();
    return bytes.toByteString().toByteArray();
  }

  static byte[] revisionKey(long revision, long sub) {
    return ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(revision).put((byte) '_').putLong(sub).array();
  }

  private static byte[] number(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  private static byte[] name(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
