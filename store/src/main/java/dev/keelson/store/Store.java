package dev.keelson.store;

import static java.util.Objects.requireNonNull;

import dev.keelson.store.apply.EntryEffect;
import dev.keelson.store.apply.Outcome;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.model.Commit;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.StoreFailure;
import dev.keelson.store.row.FormatRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.v2.DowngradeMark;
import dev.keelson.store.v2.Namespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state machine on disk. One thread at a time, the applying thread, calls {@link #apply}, {@link #skip}
 * and {@link #install}, and {@link #close} follows them. The other methods are thread-safe.
 *
 * <p>A log entry is applied in three steps: write its changes in one batch, publish the image of the new state to
 * readers, notify listeners. So listeners can already read what they are notified of.
 */
public final class Store implements Applier, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Store.class);

  private final StoreDirectory storeDirectory;
  private final LargeEntries entries;
  private final StoreSettings settings;
  private final CommitListener listener;
  private final PublishedImage published = new PublishedImage();
  private final Tree tree = new Tree(published);
  private final SpaceReclaimer reclaimer;
  private OpenState live;
  private @Nullable StoreFailure failure;
  private boolean closed;

  private Store(StoreDirectory storeDirectory, LargeEntries entries, StoreSettings settings, CommitListener listener,
      OpenState live) {
    this.storeDirectory = storeDirectory;
    this.entries = entries;
    this.settings = settings;
    this.listener = listener;
    this.live = live;
    published.publish(StateImage.of(live));
    this.reclaimer = new SpaceReclaimer(this, storeDirectory.live().resolveSibling(""), live.compactor()
        .removedBytes());
  }

  /** Opens or creates the store in {@code directory}. {@code listener} gets every later change. */
  public static Store open(Path directory, StoreSettings settings, CommitListener listener) throws IOException {
    var storeDirectory = StoreDirectory.open(directory);
    var entries = new LargeEntries(storeDirectory);
    var store = new Store(storeDirectory, entries, settings, listener,
        OpenState.open(storeDirectory.live(), settings, entries));
    store.reclaimer.start();
    if (store.live.applier().state().compactedTo() > 0) {
      store.reclaimer.request();
    }
    return store;
  }

  /** Opens a view of the newest state. Close it soon, because RocksDB cannot free the rows that it shows. */
  public View view() {
    return new View(published.acquire());
  }

  public long revision() {
    return published.peek().state().revision();
  }

  /** Returns the version of the data format in use. */
  public int format() {
    return (int) reading(image -> FormatRow.decode(requireNonNull(image.reading().get(FormatRow.rowKey()))));
  }

  /** Whether a downgrade holds the format at a version that earlier releases read. False if it was raised already. */
  public boolean isDowngrading() {
    return format() < DataFormat.THIRD
        && tree().all(Namespace.CLUSTER).stream().anyMatch(node -> node.path().equals(DowngradeMark.PATH));
  }

  /** The v2 API's tree. */
  public Tree tree() {
    return tree;
  }

  /** Returns the bytes on disk and in memtables; never 0. */
  public long sizeBytes() {
    return Math.max(1, reading(image -> image.live().engine().sizeBytes()));
  }

  /** Returns the damage that a read or write has found in the files of the present state. */
  public Optional<String> damage() {
    return published.peek().live().engine().damage();
  }

  /** Estimates the part of {@link #sizeBytes} that is not waiting to be freed. */
  public long sizeInUseBytes() {
    long others = reading(image -> image.live().engine().fileBytes(RowKey.othersStart(), RowKey.othersEnd()));
    return Math.clamp(dataBytes() + others, 1, sizeBytes());
  }

  /** Returns the uncompressed size of keys, history and leases. Cheap. */
  public long dataBytes() {
    OpenState now = published.peek().live();
    long removed = now.compactor().removedBytes();
    return now.applier().addedBytes() - removed;
  }

  /** Whether {@link #dataBytes} still includes history that is compacted. Cheap. */
  public boolean isCompacting() {
    return published.peek().live().compactor().isBusy();
  }

  /** Runs {@code listener}, which must not block, whenever compaction has freed much space, and more than is left. */
  public void whenShrunk(Runnable listener) {
    reclaimer.whenShrunk(listener);
  }

  long removedBytes() {
    return published.peek().live().compactor().removedBytes();
  }

  /** Estimates the size of these keys without their older versions. May wait for the disk. */
  public long sizeBytes(KeyRange range) {
    return range.isEmpty() ? 0 : reading(image ->
        image.live().engine().sizeBytes(RowKey.current(range.from()), RowKey.currentEnd(range)));
  }

  /** Rewrites files so that the space of removed data returns to the disk. May take long; changes nothing visible. */
  public void compactFiles() throws IOException {
    StateImage image = published.acquire();
    try {
      // The newest image pins removed rows, and no write may come to replace it.
      published.refresh(image, entries.betweenEntries(image::renewed));
    } finally {
      image.release();
    }
    compactRenewed();
  }

  private void compactRenewed() throws IOException {
    Engine engine = published.peek().live().engine();
    if (!engine.retain()) {
      return; // the state was just replaced
    }
    try {
      engine.compactFiles();
    } finally {
      engine.release();
    }
  }

  /** Waits until the history below the last compaction is physically gone here. */
  public void awaitPhysicalCompaction() throws InterruptedException {
    published.peek().live().compactor().await();
  }

  @Override
  public List<Reply> apply(LogPosition at, List<Submission> submissions) {
    long before = revision();
    Outcome outcome = unlessFailed(() -> live.applier().apply(at, submissions));
    published.publish(StateImage.of(live));
    requireNewAndReadable(outcome.commits(), before);
    notifyListener(outcome);
    return outcome.replies();
  }

  @Override
  public void skip(LogPosition at) {
    unlessFailed(() -> live.applier().skip(at));
    published.publish(StateImage.of(live));
  }

  @Override
  public LogPosition applied() {
    return published.peek().state().applied();
  }

  @Override
  public LogPosition flush() throws IOException {
    StateImage image = published.acquire(); // keeps RocksDB open if the store is closed meanwhile
    try {
      image.live().engine().flush();
      return image.state().applied();
    } finally {
      image.release();
    }
  }

  @Override
  public LogPosition checkpoint(Path directory) throws IOException {
    StateImage image = published.acquire();
    try {
      entries.betweenEntries(() -> {
        image.live().engine().checkpoint(directory);
        return directory;
      });
    } finally {
      image.release();
    }
    // Entries may have been applied meanwhile: only the copy itself knows how far it reaches.
    return OpenState.positionOf(directory);
  }

  @Override
  public void install(Path directory) throws IOException {
    Path state = storeDirectory.adopt(directory);
    OpenState next = OpenState.open(state, settings, entries);
    storeDirectory.makeLive(state);
    OpenState last = live;
    live = next;
    failure = null;
    published.publish(StateImage.of(next));
    last.retire(() -> remove(last.engine().directory()));
    reclaimer.request();
    listener.replaced(next.applier().state().revision(), next.applier().state().compactedTo());
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    live.engine().cancelCompactFiles();
    reclaimer.close();
    published.end();
    live.close();
  }

  /** Checks that commits are new and readable. The watch hub checks that no revision is missing. */
  private void requireNewAndReadable(List<Commit> commits, long before) {
    if (!commits.isEmpty() && (commits.getFirst().revision() <= before || commits.getLast().revision() > revision())) {
      throw new AssertionError("commits %d to %d took the store from %d to %d"
          .formatted(commits.getFirst().revision(), commits.getLast().revision(), before, revision()));
    }
  }

  private void notifyListener(Outcome outcome) {
    if (!outcome.commits().isEmpty()) {
      listener.committed(outcome.commits());
    }
    if (!outcome.tree().changes().isEmpty()) {
      listener.treeChanged(outcome.tree().changes(), outcome.tree().firstExpiration());
    }
    for (EntryEffect entryEffects : outcome.notices()) {
      switch (entryEffects) {
        case EntryEffect.Compacted(long revision) -> {
          live.compactor().compactTo(revision);
          reclaimer.request();
          listener.compacted(revision);
        }
        case EntryEffect.LeaseGranted(long id, long ttlSeconds) -> listener.leaseGranted(id, ttlSeconds);
        case EntryEffect.MembersChanged _ -> listener.membersChanged();
        case EntryEffect.FormatRaised _ -> listener.formatRaised();
        case EntryEffect.LeaseRevoked(long id) -> listener.leaseRevoked(id);
        case EntryEffect.Replaced(long revision) -> {
          live.compactor().compactTo(revision);
          listener.replaced(revision, revision);
        }
        case EntryEffect.AuthChanged(var now) -> listener.authChanged(now);
      }
    }
  }

  /** After a failure nothing more is applied, because the next entry would depend on the missing one. */
  private <T> T unlessFailed(Supplier<T> work) {
    if (failure != null) {
      throw new StoreFailure("the store no longer applies entries after an earlier failure: " + failure.getMessage(),
          failure);
    }
    try {
      return work.get();
    } catch (StoreFailure e) {
      failure = e;
      throw e;
    }
  }

  private long reading(ToLongFunction<StateImage> read) {
    StateImage image = published.acquire();
    try {
      return read.applyAsLong(image);
    } finally {
      image.release();
    }
  }

  private static void remove(Path state) {
    try {
      StoreDirectory.delete(state);
    } catch (IOException e) {
      LOG.warn("failed to remove the unused directory {}; will retry at the next start", state, e);
    }
  }
}
