package dev.keelson.api.etcd.backup;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.StoreDump;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.View;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.Member;
import dev.keelson.store.model.StoreFailure;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A point-in-time view of a member's state for a backup: keys with their history, v2 keys, leases, users and members.
 * Only the thread that takes the backup uses it.
 */
public final class StoreState implements Closeable {
  private static final Duration MAJORITY_WAIT = Duration.ofSeconds(30);
  private static final int CACHE_BYTES = 8 << 20;

  private final View view;
  private final long clusterId;
  private final long memberId;
  private final Closeable origin;

  /** Takes over {@code view}, and closes {@code origin} after it. */
  public StoreState(View view, long clusterId, long memberId, Closeable origin) {
    this.view = view;
    this.clusterId = clusterId;
    this.memberId = memberId;
    this.origin = origin;
  }

  /** Returns the state of a running member, as chosen by {@link SnapshotSource}. Blocks. */
  public static StoreState of(Backend backend) throws IOException, InterruptedException {
    var ids = backend.headers();
    try {
      var view = new SnapshotSource(ids.memberId(), backend.store(), backend.replica(), MAJORITY_WAIT).view();
      return new StoreState(view, ids.clusterId(), ids.memberId(), () -> { });
    } catch (StatusRuntimeException incomplete) {
      throw new IOException(incomplete.getStatus().getDescription(), incomplete);
    }
  }

  public long revision() {
    return view.revision();
  }

  public long clusterId() {
    return clusterId;
  }

  /** Returns empty if the member has never been ready. */
  public Optional<String> memberName() {
    return view.members().stream().filter(member -> member.id() == memberId && !member.clientUrls().isEmpty())
        .map(Member::name).findFirst();
  }

  /** Returns the value of a key, as it is stored. */
  public Optional<byte[]> value(String key) {
    return view.range(RangeQuery.all(KeyRange.single(Bytes.utf8(key))), Long.MAX_VALUE)
        instanceof RangeOutcome.Held(var result)
        ? result.kvs().stream().findFirst().map(found -> found.value().array()) : Optional.empty();
  }

  /** Visits the keys from {@code from} up to but excluding {@code to}, with their values as they are stored. */
  public void forEach(String from, String to, BiConsumer<String, byte[]> visitor) {
    view.export(KeyRange.of(Bytes.utf8(from), Bytes.utf8(to)),
        kv -> visitor.accept(new String(kv.key().array(), StandardCharsets.UTF_8), kv.value().array()));
  }

  /** Leaves {@code out} open; it should be buffered. */
  public void writeTo(OutputStream out) throws IOException {
    try {
      StoreDump.write(view, out);
    } catch (StoreFailure unreadable) {
      throw new IOException(unreadable.getMessage() + "; take the backup on another server", unreadable);
    }
  }

  /** Reads what {@link #writeTo} has written, and throws if it is incomplete. */
  public static void check(InputStream in) throws IOException {
    StoreDump.check(in);
  }

  /** Creates a store from what {@link #writeTo} has written. It still has the old members and log position. */
  public static void load(InputStream in, Path store) throws IOException {
    try {
      StoreDump.load(in, store);
    } catch (StoreFailure unwritable) {
      throw new IOException(unwritable.getMessage(), unwritable);
    }
  }

  /** Opens a store that {@link #load} has created. It belongs to no member. */
  public static StoreState ofLoaded(Path directory) throws IOException {
    var store = Store.open(directory, StoreSettings.withCaches(CACHE_BYTES), new CommitListeners());
    return new StoreState(store.view(), 0, 0, store::close);
  }

  @Override
  public void close() throws IOException {
    view.close();
    origin.close();
  }
}
