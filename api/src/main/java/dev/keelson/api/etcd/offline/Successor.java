package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.raft.disk.SupersededMembers;
import dev.keelson.raft.ratis.OfflineLog;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.RevisionBump;
import dev.keelson.store.Store;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.Submission;
import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A data directory in which the state of a lost cluster becomes the only member of a new one. The state comes from
 * {@link #copyFrom}, or is written to {@link #store}; then {@link #bootstrap} completes the member.
 *
 * <p>The state keeps its log position, and the new log begins after it. So members that join later cannot start from
 * an empty log, and fetch the state.
 */
public record Successor(Path dataDirectory) {
  /** The revision increment if the clock is behind the revisions. Exceeds what a cluster writes after a backup. */
  private static final long BUMP = 1_000_000_000;

  public Path store() {
    return DataDirectory.unlocked(dataDirectory).store();
  }

  /**
   * Copies a member's state and applies all of its log. The member may run, and is not changed.
   *
   * @param log its {@code --wal-dir}
   */
  public void copyFrom(Path source, Optional<Path> log) throws IOException, DirectoryException {
    new DataDirectoryCopy(dataDirectory, Optional.empty()).copyFrom(source, log);
    try (var directory = DataDirectory.open(dataDirectory); var store = StoppedMember.open(directory)) {
      var copy = StoppedMember.identity(directory);
      new OfflineLog(directory.log(), copy.clusterId()).replayAll(store, copy.memberId());
      store.flush();
      StoreDirectory.delete(directory.log());
      StoreDirectory.delete(directory.path().resolve("snap"));
    }
  }

  public List<Long> members() throws IOException {
    try (var store = open(); var view = store.view()) {
      return view.members().stream().map(Member::id).toList();
    }
  }

  public Optional<byte[]> get(String key) throws IOException {
    try (var store = open(); var view = store.view()) {
      var range = view.range(RangeQuery.all(KeyRange.single(Bytes.utf8(key))), Long.MAX_VALUE);
      return range instanceof RangeOutcome.Held(var result)
          ? result.kvs().stream().findFirst().map(kv -> kv.value().array()) : Optional.empty();
    }
  }

  /**
   * Turns the state into a new cluster, without the old members and their alarms.
   *
   * @param obsolete prefixes of keys to delete
   * @param replaced the data directory of the member whose place this one takes; it need not exist
   * @return the first revision of the new cluster
   */
  public long bootstrap(List<String> peerUrls, List<String> obsolete, Path replaced, Instant now)
      throws IOException, DirectoryException {
    var superseded = new HashSet<>(knownMemberIds(replaced));
    long last;
    try (var store = open()) {
      var commands = new ArrayList<Command>();
      try (var view = store.view()) {
        view.alarms().forEach(alarm -> commands.add(new Command.DisarmAlarm(alarm)));
        for (var member : view.members()) {
          commands.add(new Command.RemoveMember(member.id()));
          superseded.add(member.id());
        }
      }
      obsolete.forEach(prefix -> commands.add(new Command.DeleteRange(withPrefix(prefix), false)));
      var _ = store.apply(new LogPosition(store.applied().term(), store.applied().index() + 1),
          commands.stream().map(command -> new Submission(command, false)).toList());
      store.flush();
      last = store.revision();
    }
    long first = firstRevision(last, now);
    RevisionBump.to(first, store());
    try (var directory = DataDirectory.open(dataDirectory)) {
      new SupersededMembers(directory.path()).write(superseded);
      directory.setForcingNewCluster(true); // lets the first start create a log for the state
      var token = Long.toHexString(new SecureRandom().nextLong());
      directory.writeIdentity(new Bootstrap("", peerUrls, Map.of(), token).alone().identity());
    }
    return first;
  }

  /**
   * Returns the time in microseconds. No cluster writes that fast, so it exceeds all revisions of the lost cluster. A
   * fixed increment would fail if the same backup is restored twice, or an older one after a newer one.
   */
  private static long firstRevision(long last, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return micros > last ? micros : last + BUMP;
  }

  /** Returns the IDs of a directory's member and of the members that it has superseded. */
  private static Set<Long> knownMemberIds(Path dataDirectory) throws IOException {
    var directory = DataDirectory.unlocked(dataDirectory);
    var ids = new HashSet<>(new SupersededMembers(directory.path()).read());
    try {
      directory.identity().ifPresent(identity -> ids.add(identity.memberId()));
    } catch (DirectoryException _) {
      // Tolerated, since damage is often the reason for the restore.
    }
    return ids;
  }

  /** Whether {@link #bootstrap} has created the member. */
  public boolean isBootstrapped() throws IOException {
    return !new SupersededMembers(DataDirectory.unlocked(dataDirectory).path()).read().isEmpty();
  }

  /** Whether {@link #bootstrap} has created the member, and it has not completed a start since. */
  public boolean awaitsStart() throws IOException {
    return isBootstrapped() && DataDirectory.unlocked(dataDirectory).isForcingNewCluster();
  }

  private static KeyRange withPrefix(String prefix) {
    byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
    end[end.length - 1]++; // UTF-8 has no byte 0xff
    return KeyRange.of(Bytes.utf8(prefix), Bytes.wrap(end));
  }

  private Store open() throws IOException {
    return StoppedMember.open(DataDirectory.unlocked(dataDirectory));
  }
}
