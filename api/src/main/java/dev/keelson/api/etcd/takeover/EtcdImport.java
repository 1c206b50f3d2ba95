package dev.keelson.api.etcd.takeover;

import com.google.protobuf.UnknownFieldSet;
import dev.keelson.api.etcd.bolt.BoltReader;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.api.etcd.member.Publisher;
import dev.keelson.api.etcd.offline.EtcdWal;
import dev.keelson.api.etcd.offline.KeyRow;
import dev.keelson.base.Sha256;
import dev.keelson.raft.Replica;
import dev.keelson.raft.ReplicationException;
import dev.keelson.store.Store;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.RestorePart;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports an etcd database into a cluster that has no writes yet. Blocks the thread that starts the member. */
public final class EtcdImport {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdImport.class);
  private static final long INITIAL_REVISION = 1;
  private static final int LEASE_TTL_FIELD = 2;

  private final Identity identity;
  private final Store store;
  private final Replica replica;
  private final Duration timeout;
  private final CompletableFuture<IOException> stopped;

  /**
   * Prepares an import.
   *
   * @param timeout applies to each attempt; the number of attempts is unlimited
   * @param stopped completes with the reason if the member cannot go on, which ends the import
   */
  public EtcdImport(
      Identity identity, Store store, Replica replica, Duration timeout, CompletableFuture<IOException> stopped) {
    this.identity = identity;
    this.store = store;
    this.replica = replica;
    this.timeout = timeout;
    this.stopped = stopped;
  }

  /** Reads the database, which no process may have open. Throws if retrying would not help. */
  public void run(Path path) throws IOException {
    try {
      importFrom(path);
    } catch (UncheckedIOException permanent) {
      throw new IOException(String.valueOf(permanent.getMessage()), permanent);
    }
  }

  private void importFrom(Path path) throws IOException {
    logMembers();
    retryUntilDone(() -> replica.readBarrier(timeout));
    if (store.revision() > INITIAL_REVISION && (hasServed() || compactedTo() > INITIAL_REVISION)) {
      warnIfNeverImported(path);
      return;
    }
    if (!hasServed() && new EtcdWal(path.resolve("../../wal").normalize()).hasV2Keys(path.resolveSibling(""))) {
      LOG.warn("the etcd that wrote {} has v2 keys, which are not imported: copy them with a client, or convert them"
          + " first with etcd's own 'etcdctl migrate'", path);
    }
    try (BoltReader database = BoltReader.open(path)) {
      State state = State.of(database);
      if (state.revision <= INITIAL_REVISION) {
        importWithoutKeys(path, leasesAndUsers(database));
        return;
      }
      requireNoEarlierWrites(path);
      LOG.info("importing etcd's keys from {} at revision {}", path, state.revision);
      var parts = new ImportBatcher(state.source, part -> propose(new Command.Restore(part)));
      parts.begin();
      requireNoEarlierWrites(path);
      leasesAndUsers(database).forEach(this::proposeBeforeKeys);
      database.read(KeyRow.BUCKET, (row, value) -> parts.add(version(row, value)));
      parts.finish(state.revision);
      if (store.revision() <= INITIAL_REVISION) {
        throw new IOException("an unfinished import of a different etcd database exists; restart when the member that"
            + " began it is ready, or, if this member began it, first remove identity, store, log and checkpoints from"
            + " the directory 'member'");
      }
      LOG.info("imported {} keys at revision {}", keyCount(), store.revision());
    }
  }

  /** Logs etcd's message for each member of a restored cluster. */
  private void logMembers() {
    try (var view = store.view()) {
      for (var member : view.members().isEmpty() ? identity.members() : view.members()) {
        LOG.atInfo()
            .addKeyValue("cluster-id", Long.toHexString(identity.clusterId()))
            .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
            .addKeyValue("recovered-remote-peer-id", Long.toHexString(member.id()))
            .addKeyValue("recovered-remote-peer-urls", member.peerUrls())
            .log("recovered/added member from store");
      }
    }
  }

  /** After a migration of v2 keys on some members only, the others may have served a write first. */
  private void warnIfNeverImported(Path path) throws IOException {
    if (compactedTo() <= INITIAL_REVISION) {
      try (BoltReader database = BoltReader.open(path)) {
        if (State.of(database).revision > INITIAL_REVISION) {
          LOG.warn("the keys in {} are not imported, because this cluster has already accepted writes", path);
        }
      }
    }
  }

  private static List<Command> leasesAndUsers(BoltReader database) throws IOException {
    var commands = new ArrayList<Command>();
    database.read("lease", (key, value) -> commands.add(new Command.GrantLease(number(key), ttlSeconds(value))));
    UserCommands.of(database).forEach(command -> commands.add(new Command.Auth(command)));
    return commands;
  }

  /**
   * Imports the leases and users of an etcd that never had a key. The revision cannot record this import, so a
   * compaction marks it. That keeps a restart or a late member from reviving a deleted user.
   */
  private void importWithoutKeys(Path path, List<Command> commands) {
    if (commands.isEmpty() || hasServed() || compactedTo() >= INITIAL_REVISION) {
      return;
    }
    LOG.info("importing etcd's leases, users and roles from {}, which has no keys", path);
    for (Command command : commands) {
      if (compactedTo() < INITIAL_REVISION) {
        propose(command);
      }
    }
    propose(new Command.Compact(INITIAL_REVISION));
  }

  /**
   * Throws if clients wrote before the import: an imported state counts as compacted, so a written but uncompacted
   * store was not imported. Missing keys could go unnoticed, so this member refuses to serve without them.
   */
  private void requireNoEarlierWrites(Path path) throws IOException {
    try (var view = store.view()) {
      if (view.revision() > INITIAL_REVISION && view.compactedTo() <= INITIAL_REVISION && !hasServed()) {
        throw new IOException("this cluster accepted writes before etcd's keys could be imported from "
            + path + ": start over with only this member, and add the others when it is ready; or remove that file to"
            + " continue without its keys");
      }
    }
  }

  /** Whether this member has been ready before, or joined an existing cluster. Either way, no import is due. */
  private boolean hasServed() {
    return identity.joined() || Publisher.isPublished(store, identity.memberId());
  }

  private long compactedTo() {
    try (var view = store.view()) {
      return view.compactedTo();
    }
  }

  /** Leases, users and roles are imported before the keys; after that, only clients may change them. */
  private void proposeBeforeKeys(Command command) {
    if (store.revision() <= INITIAL_REVISION) {
      propose(command);
    }
  }

  /** The revision of a database, and a hash of all its key versions ({@code source}). */
  private record State(Bytes source, long revision) {
    static State of(BoltReader database) throws IOException {
      MessageDigest sum = Sha256.newDigest();
      long[] revision = {0};
      database.read(KeyRow.BUCKET, (row, value) -> {
        sum.update(row.array());
        sum.update(value.array());
        revision[0] = KeyRow.of(row).revision();
      });
      database.read("meta", (name, value) -> {
        if (name.equals(Bytes.utf8("finishedCompactRev"))) {
          revision[0] = Math.max(revision[0], KeyRow.of(value).revision());
        }
      });
      return new State(Bytes.wrap(sum.digest()), revision[0]);
    }
  }

  private static RestorePart.Row version(Bytes row, Bytes value) throws IOException {
    KeyRow at = KeyRow.of(row);
    var kv = dev.keelson.api.proto.mvcc.KeyValue.parseFrom(value.array());
    Bytes key = Bytes.wrap(kv.getKey().toByteArray());
    return new RestorePart.Row(at.ends() ? KeyValue.tombstone(key, at.revision())
        : KeyValue.of(key, kv.getCreateRevision(), kv.getModRevision(), kv.getVersion(),
            Bytes.wrap(kv.getValue().toByteArray()), kv.getLease()), at.sub(), at.ends());
  }

  /** Ignores a refusal, which means that another member has proposed the command first. */
  private void propose(Command command) {
    retryUntilDone(() -> replica.propose(command, timeout));
  }

  /** Retries {@code step}, which must be idempotent, until it succeeds or the member stops. */
  private void retryUntilDone(Supplier<CompletableFuture<?>> step) {
    boolean completed = false;
    while (!stopped.isDone()) {
      if (completed) {
        return;
      }
      try {
        CompletableFuture.anyOf(step.get(), stopped).join();
        completed = true;
      } catch (CompletionException transientFailure) {
        throwIfPermanent(transientFailure.getCause());
        LOG.info("waiting for the other members: {}", String.valueOf(transientFailure.getMessage()));
      }
    }
    throw new UncheckedIOException(stopped.join().getMessage(), stopped.join());
  }

  private static void throwIfPermanent(@Nullable Throwable cause) {
    if (!(cause instanceof ReplicationException refused)) {
      return;
    }
    switch (refused.kind()) {
      case TOO_LARGE -> throw new UncheckedIOException("cannot import etcd's database: " + refused.getMessage()
          + "; start with the --max-request-bytes that etcd had", new IOException(refused));
      case STOPPED -> throw new UncheckedIOException(
          "the import of etcd's database resumes at the next start", new IOException(refused));
      case NO_LEADER, LEADER_CHANGED, TIMED_OUT, TIMED_OUT_LEADER_FAILURE, TIMED_OUT_CONNECTION_LOST,
          TOO_MANY_REQUESTS, NOT_LEADER, BAD_TRANSFEREE -> {}
    }
  }

  private long keyCount() {
    try (var view = store.view()) {
      return view.keyCount();
    }
  }

  private static long number(Bytes bytes) {
    return ByteBuffer.wrap(bytes.array()).getLong();
  }

  /** Reads the TTL of a {@code leasepb.Lease}. */
  private static long ttlSeconds(Bytes message) throws IOException {
    var fields = UnknownFieldSet.parseFrom(message.array());
    return fields.getField(LEASE_TTL_FIELD).getVarintList().stream().findFirst().orElse(0L);
  }
}
