package dev.keelson.store.row;

import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Varint;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Builds the key of every kind of row. One byte names the kind; all numbers are big-endian, so that rows sort by them.
 * A "stamp" is a revision with its sub-revision.
 *
 * <pre>
 * a ‖ lease(8) ‖ user key               → nothing                     keys attached to a lease
 * c ‖ user key                          → {@code Version} row                current state
 * e ‖ revision(8) ‖ sub(4) [‖ size]     → kind ‖ user key             what each revision changed
 * h ‖ escaped user key ‖ revision(8) ‖ sub(4) → {@code Version} row          the version that this revision superseded
 * k ‖ user key                          → nothing                     which keys there are, for counting
 * l ‖ lease(8)                          → ttl ‖ remaining             leases
 * m ‖ name                              →                             state, format, compaction, usage
 * o ‖ name                              → role                        roles
 * p ‖ member(8)                         → member                      members
 * r ‖ member(8)                         → nothing                     ids of members that have left
 * u ‖ name                              → user                        users
 * w ‖ alarm kind ‖ member(8)            → nothing                     alarms
 * n, t, v                               → the tree of the v2 API, see its {@code TreeRowKey}
 * </pre>
 *
 * <p>In history a zero byte of the user key becomes {@code 00 FF} and {@code 00 00} ends the key: that keeps the order
 * of keys whatever follows, also where one key is the beginning of another.
 */
public final class RowKey {
  public static final byte[] NOTHING = new byte[0];

  private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final int STAMP_BYTES = Long.BYTES + Integer.BYTES;

  private RowKey() {}

  public static byte[] current(Bytes key) {
    return prefixed('c', key.array());
  }

  /** Returns the exclusive end of the current rows of {@code range}. */
  public static byte[] currentEnd(KeyRange range) {
    return end('c', range.to());
  }

  public static byte[] presence(Bytes key) {
    return prefixed('k', key.array());
  }

  public static byte[] presenceEnd(KeyRange range) {
    return end('k', range.to());
  }

  /** Returns the row key of the version of {@code key} that ({@code revision}, {@code sub}) superseded. */
  public static byte[] history(Bytes key, long revision, int sub) {
    byte[] row = escaped(key, STAMP_BYTES);
    putStamp(row, row.length - STAMP_BYTES, revision, sub);
    return row;
  }

  /** Returns where the history of {@code key} begins; it sorts after all history of smaller keys. */
  public static byte[] historyStart(Bytes key) {
    return escaped(key, 0);
  }

  /** Returns the exclusive end of the history of {@code key}. */
  public static byte[] historyEnd(Bytes key) {
    byte[] row = escaped(key, 0);
    row[row.length - 1] = 1;
    return row;
  }

  public static byte[] historyEnd(KeyRange range) {
    return range.to().isPresent() ? historyStart(range.to().get()) : new byte[] {'h' + 1};
  }

  public static byte[] event(long revision, int sub) {
    byte[] row = new byte[1 + STAMP_BYTES];
    row[0] = 'e';
    putStamp(row, 1, revision, sub);
    return row;
  }

  /**
   * Returns the row key of an event that superseded a version, with the size of that version's row as a varint. It is
   * in the key because earlier releases ignore what follows the stamp there, but take all of the value for the user
   * key.
   */
  public static byte[] event(long revision, int sub, int supersededBytes) {
    byte[] row = new byte[1 + STAMP_BYTES + Varint.size(supersededBytes)];
    row[0] = 'e';
    putStamp(row, 1, revision, sub);
    Varint.write(row, 1 + STAMP_BYTES, supersededBytes);
    return row;
  }

  /** Returns empty for an event that superseded nothing, or that an earlier release wrote. */
  public static OptionalInt eventSupersededBytes(byte[] row) {
    return row.length == 1 + STAMP_BYTES
        ? OptionalInt.empty()
        : OptionalInt.of(Math.toIntExact(Varint.read(row, 1 + STAMP_BYTES)));
  }

  /** Flips the sign bit, so that the rows sort by signed id. */
  public static byte[] lease(long id) {
    return numbered('l', id ^ Long.MIN_VALUE, 0);
  }

  public static byte[] leaseEnd() {
    return new byte[] {'l' + 1};
  }

  public static byte[] leaseStart() {
    return new byte[] {'l'};
  }

  public static byte[] attachment(long lease, Bytes key) {
    byte[] row = numbered('a', lease, key.size());
    System.arraycopy(key.array(), 0, row, 1 + Long.BYTES, key.size());
    return row;
  }

  /** Returns the exclusive end of the attachments of {@code lease}. */
  public static byte[] attachmentEnd(long lease) {
    byte[] row = numbered('a', lease, 0);
    int last = row.length - 1;
    while (row[last] == (byte) 0xff) {
      last--;
    }
    row[last]++;
    return Arrays.copyOf(row, last + 1);
  }

  public static byte[] member(long id) {
    return numbered('p', id, 0);
  }

  public static byte[] memberStart() {
    return new byte[] {'p'};
  }

  public static byte[] memberEnd() {
    return new byte[] {'p' + 1};
  }

  public static byte[] removedMember(long id) {
    return numbered('r', id, 0);
  }

  public static byte[] removedMemberStart() {
    return new byte[] {'r'};
  }

  public static byte[] removedMemberEnd() {
    return new byte[] {'r' + 1};
  }

  public static long removedMemberId(byte[] row) {
    return longAt(row, 1);
  }

  public static byte[] alarm(Alarm alarm) {
    byte[] row = new byte[2 + Long.BYTES];
    row[0] = 'w';
    row[1] = AlarmRow.code(alarm.kind());
    LONG.set(row, 2, alarm.memberId());
    return row;
  }

  public static byte[] alarmStart() {
    return new byte[] {'w'};
  }

  public static byte[] alarmEnd() {
    return new byte[] {'w' + 1};
  }

  public static byte[] user(String name) {
    return prefixed('u', Bytes.utf8(name).array());
  }

  static byte[] userStart() {
    return new byte[] {'u'};
  }

  static byte[] userEnd() {
    return new byte[] {'u' + 1};
  }

  public static byte[] role(String name) {
    return prefixed('o', Bytes.utf8(name).array());
  }

  static byte[] roleStart() {
    return new byte[] {'o'};
  }

  static byte[] roleEnd() {
    return new byte[] {'o' + 1};
  }

  public static byte[] auth() {
    return meta("auth");
  }

  /** Returns the start of the rows of the v2 tree, users, roles, members and alarms. */
  public static byte[] othersStart() {
    return new byte[] {'n'};
  }

  public static byte[] othersEnd() {
    return new byte[] {'x'};
  }

  public static byte[] meta(String name) {
    return prefixed('m', Bytes.utf8(name).array());
  }

  static long longAt(byte[] row, int at) {
    return (long) LONG.get(row, at);
  }

  static int intAt(byte[] row, int at) {
    return (int) INT.get(row, at);
  }

  /** Extracts the user key from the key of a history row. */
  public static Bytes historyKey(byte[] row) {
    int end = row.length - STAMP_BYTES - 2;
    byte[] key = new byte[end - 1];
    int size = 0;
    for (int at = 1; at < end; at++) {
      key[size++] = row[at];
      if (row[at] == 0) {
        at++; // skips the FF that escapes the zero
      }
    }
    return Bytes.wrap(size == key.length ? key : Arrays.copyOf(key, size));
  }

  public static long historyRevision(byte[] row) {
    return longAt(row, row.length - STAMP_BYTES);
  }

  public static int historySub(byte[] row) {
    return intAt(row, row.length - Integer.BYTES);
  }

  private static byte[] escaped(Bytes key, int extraBytes) {
    byte[] plain = key.array();
    int zeros = 0;
    for (byte b : plain) {
      zeros += b == 0 ? 1 : 0;
    }
    byte[] row = new byte[1 + plain.length + zeros + 2 + extraBytes];
    row[0] = 'h';
    if (zeros == 0) {
      System.arraycopy(plain, 0, row, 1, plain.length);
      return row;
    }
    int at = 1;
    for (byte b : plain) {
      row[at++] = b;
      if (b == 0) {
        row[at++] = (byte) 0xff;
      }
    }
    return row;
  }

  private static void putStamp(byte[] row, int at, long revision, int sub) {
    LONG.set(row, at, revision);
    INT.set(row, at + Long.BYTES, sub);
  }

  private static byte[] prefixed(char prefix, byte[] rest) {
    byte[] row = new byte[1 + rest.length];
    row[0] = (byte) prefix;
    System.arraycopy(rest, 0, row, 1, rest.length);
    return row;
  }

  private static byte[] end(char prefix, Optional<Bytes> to) {
    return to.isPresent() ? prefixed(prefix, to.get().array()) : new byte[] {(byte) (prefix + 1)};
  }

  private static byte[] numbered(char prefix, long number, int extraBytes) {
    byte[] row = new byte[1 + Long.BYTES + extraBytes];
    row[0] = (byte) prefix;
    LONG.set(row, 1, number);
    return row;
  }
}
