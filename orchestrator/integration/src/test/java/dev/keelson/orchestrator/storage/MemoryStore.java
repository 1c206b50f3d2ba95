package dev.keelson.orchestrator.storage;

import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The store as it should be, in memory, with transient failures on demand. One lock guards everything. */
public final class MemoryStore implements ObjectStore {
  /** One object's change; no object for a deletion. */
  public record Step(long revision, String key, Optional<Stored> object) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition moved = lock.newCondition();
  private final List<Step> history = new ArrayList<>();
  private final Set<Cursor> cursors = ConcurrentHashMap.newKeySet();
  private final boolean confirmsProgress;
  private long compactedTo;
  private long revision = 1;
  private int refusals;
  private volatile boolean probesFail;
  private volatile boolean diskShort;
  private volatile boolean external = true;
  private String delayed = "";
  private int delays;

  public MemoryStore(boolean confirmsProgress) {
    this.confirmsProgress = confirmsProgress;
  }

  /** Puts whatever is there now. */
  public long put(String key, byte[] value) {
    return guarded(() -> step(key, Optional.of(new Stored(key, value, revision + 1))));
  }

  /** Deletes what is there now, if anything is. */
  public void delete(String key) {
    guarded(() -> newest(key).isPresent() ? step(key, Optional.empty()) : 0);
  }

  /** Deletes several objects at one revision, as when the lease ends that they share. */
  public void deleteTogether(List<String> keys) {
    guarded(() -> {
      revision++;
      keys.forEach(key -> history.add(new Step(revision, key, Optional.empty())));
      moved.signalAll();
      return revision;
    });
  }

  /** Deletes, and compacts to there so that nothing tells of the deletion: as etcd before 3.5.16 (etcd #18089). */
  public void deleteAndForget(String key) {
    guarded(() -> {
      revision++;
      compactedTo = revision;
      return history.removeIf(step -> step.key().equals(key));
    });
  }

  /** All that happened after {@code after}, in order. */
  public List<Step> history(long after) {
    return guarded(() -> history.stream().filter(step -> step.revision() > after).toList());
  }

  /** As of {@code at}. */
  public NavigableMap<String, Stored> state(long at) {
    return guarded(() -> current(at));
  }

  /** Goes back to a revision, as by a restore from a backup. */
  public void restore(long to) {
    guarded(() -> {
      revision = to;
      return history.removeIf(step -> step.revision() > to);
    });
  }

  /** Ends every watch. */
  public void breakWatches() {
    cursors.forEach(Cursor::close);
  }

  /** Watches whose prefix has this ending deliver nothing until they were asked for progress so many times. */
  public void delayWatches(String ending, int progressRequests) {
    guarded(() -> {
      delayed = ending;
      delays = progressRequests;
      return true;
    });
  }

  public void setExternal(boolean isExternal) {
    external = isExternal;
  }

  @Override
  public boolean isExternal() {
    return external;
  }

  public void failProbes() {
    probesFail = true;
  }

  @Override
  public void probe() {
    if (probesFail) {
      throw Refusals.unavailable("etcdserver: no leader");
    }
  }

  /** The next {@code count} reads of pages find nobody. */
  public void refuse(int count) {
    guarded(() -> refusals = count);
  }

  @Override
  public GetResult get(String key) {
    return guarded(() -> new GetResult(newest(key), revision));
  }

  @Override
  public OptionalLong create(String key, byte[] value, long ttlSeconds) {
    return guarded(() -> newest(key).isPresent()
        ? OptionalLong.empty()
        : OptionalLong.of(step(key, Optional.of(new Stored(key, value, revision + 1)))));
  }

  @Override
  public Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds, List<Attachment> attachments) {
    return swap(key, expectedRevision, Optional.of(value), attachments);
  }

  @Override
  public Swap delete(String key, long expectedRevision, List<Attachment> attachments) {
    return swap(key, expectedRevision, Optional.empty(), attachments);
  }

  public void setDiskShort(boolean isShort) {
    diskShort = isShort;
  }

  @Override
  public boolean isDiskNearlyFull() {
    return diskShort;
  }

  @Override
  public boolean hasSpareQuota(int bytes) {
    return !diskShort;
  }

  @Override
  public void deleteRange(String from, String to) {
    var keys = List.copyOf(state(currentRevision()).subMap(from, to).keySet());
    if (!keys.isEmpty()) {
      deleteTogether(keys);
    }
  }

  @Override
  public PageResult page(PageQuery query) {
    return guarded(() -> {
      if (refusals > 0) {
        refusals--;
        throw Refusals.unavailable("etcdserver: no leader");
      }
      if (query.revision() > revision) {
        return new PageResult.Future();
      }
      if (query.revision() != 0 && query.revision() < compactedTo) {
        return new PageResult.Compacted();
      }
      List<Stored> all = current(query.revision() == 0 ? revision : query.revision())
          .tailMap(query.from()).values().stream().filter(object -> object.key().startsWith(query.prefix())).toList();
      int limit = query.limit() == 0 ? Limits.PAGE_ROWS : query.limit();
      return new PageResult.Page(all.stream().limit(limit).toList(), revision, all.size() > limit, all.size());
    });
  }

  @Override
  public long count(String prefix) {
    return state(currentRevision()).keySet().stream().filter(key -> key.startsWith(prefix)).count();
  }

  @Override
  public long currentRevision() {
    return guarded(() -> revision);
  }

  @Override
  public StoreWatch watch(String prefix, long fromRevision) {
    var cursor = new Cursor(prefix, fromRevision);
    cursors.add(cursor);
    return cursor;
  }

  @Override
  public boolean confirmsProgress() {
    return confirmsProgress;
  }

  @Override
  public void compact(long to) {
    guarded(() -> compactedTo = Math.max(compactedTo, to));
  }

  @Override
  public void close() {
    breakWatches();
  }

  private Swap swap(String key, long expectedRevision, Optional<byte[]> value, List<Attachment> attachments) {
    return guarded(() -> {
      Optional<Stored> now = newest(key);
      if (now.map(Stored::revision).orElse(0L) != expectedRevision) {
        return new Swap.Conflict(now);
      }
      attachments.forEach(each -> history.add(
          new Step(revision + 1, each.key(), Optional.of(new Stored(each.key(), each.value(), revision + 1)))));
      return new Swap.Succeeded(step(key, value.map(bytes -> new Stored(key, bytes, revision + 1))));
    });
  }

  private long step(String key, Optional<Stored> object) {
    revision++;
    history.add(new Step(revision, key, object));
    moved.signalAll();
    return revision;
  }

  private Optional<Stored> newest(String key) {
    return history.reversed().stream().filter(step -> step.key().equals(key)).findFirst().flatMap(Step::object);
  }

  private NavigableMap<String, Stored> current(long at) {
    var state = new TreeMap<String, Stored>(Keys.ORDER);
    for (Step step : history) {
      if (step.revision() <= at) {
        step.object().ifPresentOrElse(object -> state.put(step.key(), object), () -> state.remove(step.key()));
      }
    }
    return state;
  }

  private <T> T guarded(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  private final class Cursor implements StoreWatch {
    private final String prefix;
    private long next;
    private boolean closed;
    private boolean progressWanted;

    Cursor(String prefix, long next) {
      this.prefix = prefix;
      this.next = next;
    }

    @Override
    public Optional<StoreChange> next(Duration timeout) throws InterruptedException {
      lock.lockInterruptibly();
      try {
        long nanosLeft = timeout.toNanos();
        Optional<StoreChange> change = look();
        while (change.isEmpty() && nanosLeft > 0) {
          nanosLeft = moved.awaitNanos(nanosLeft);
          change = look();
        }
        return change;
      } finally {
        lock.unlock();
      }
    }

    private Optional<StoreChange> look() {
      if (closed) {
        return Optional.of(new StoreChange.Broken("transient"));
      }
      if (isDelayed()) {
        return Optional.empty();
      }
      if (next < compactedTo) {
        return Optional.of(new StoreChange.Compacted(compactedTo));
      }
      List<StoreChange.Event> events = history.stream()
          .filter(step -> step.revision() >= next && step.key().startsWith(prefix)).map(Cursor::event).toList();
      next = Math.max(next, revision + 1);
      if (!events.isEmpty()) {
        return Optional.of(new StoreChange.Events(events));
      }
      if (progressWanted) {
        progressWanted = false;
        return Optional.of(new StoreChange.Progress(revision));
      }
      return Optional.empty();
    }

    private boolean isDelayed() {
      return delays > 0 && prefix.endsWith(delayed);
    }

    private static StoreChange.Event event(Step step) {
      return step.object().isPresent()
          ? new StoreChange.Put(step.object().get())
          : new StoreChange.Deletion(step.key(), step.revision());
    }

    @Override
    public void requestProgress() {
      if (!confirmsProgress) {
        throw new IllegalStateException("nobody may rely on what this store says of its progress");
      }
      guarded(() -> {
        if (isDelayed()) {
          delays--;
        }
        progressWanted = true;
        moved.signalAll();
        return true;
      });
    }

    @Override
    public void close() {
      cursors.remove(this);
      guarded(() -> {
        closed = true;
        moved.signalAll();
        return true;
      });
    }
  }
}
