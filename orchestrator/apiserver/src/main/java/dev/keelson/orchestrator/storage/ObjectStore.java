package dev.keelson.orchestrator.storage;

import dev.keelson.serving.metrics.Family;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * The API server's view of etcd or of the embedded store: values by key, each with its modification revision.
 *
 * <p>Thread-safe. Calls may block for seconds, so they belong on virtual threads. All reads are linearizable. On a
 * store error, calls throw the {@link dev.keelson.orchestrator.status.Refusal} for the client. After a failed write,
 * the result is unknown unless the refusal asks for a retry. Callers must not change arrays after passing them in.
 */
public interface ObjectStore extends AutoCloseable {
  GetResult get(String key);

  /** Returns the new revision, or empty if the key exists. {@code ttlSeconds} is a minimum; 0 means no expiry. */
  OptionalLong create(String key, byte[] value, long ttlSeconds);

  default OptionalLong create(String key, byte[] value) {
    return create(key, value, 0);
  }

  /** Replaces the value if the key has the expected revision. {@code ttlSeconds} is as for {@link #create}. */
  default Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds) {
    return replace(key, value, expectedRevision, ttlSeconds, List.of());
  }

  /** Also puts the attachments if the write succeeds. An expected revision of 0 creates the key. */
  Swap replace(String key, byte[] value, long expectedRevision, long ttlSeconds, List<Attachment> attachments);

  default Swap replace(String key, byte[] value, long expectedRevision) {
    return replace(key, value, expectedRevision, 0);
  }

  /**
   * Restarts the time to live of a key, and of those that share its lease, without a write to disk.
   *
   * @return false if the key is absent or does not expire, or if this store cannot do that
   */
  default boolean renew(String key) {
    return false;
  }

  /** Deletes the key if it has the expected revision. The result has the revision of the deletion. */
  default Swap delete(String key, long expectedRevision) {
    return delete(key, expectedRevision, List.of());
  }

  /** Also puts the attachments if the deletion succeeds. */
  Swap delete(String key, long expectedRevision, List<Attachment> attachments);

  /** Deletes the keys from {@code from} up to {@code to}, which is excluded. */
  void deleteRange(String from, String to);

  /** Whether optional data of this size leaves enough of the quota to other writes. True if that is not known. */
  default boolean hasSpareQuota(int bytes) {
    return true;
  }

  /** Whether the disk of this server's member is nearly full; then {@link #hasSpareQuota} is false too. */
  default boolean isDiskNearlyFull() {
    return false;
  }

  /** Returns the store's quota; empty if it has none, or if it is unknown. */
  default OptionalLong quotaBytes() {
    return OptionalLong.empty();
  }

  PageResult page(PageQuery query);

  long count(String prefix);

  /** Returns the store's revision, which is at least that of any change acknowledged before the call. Cheap. */
  long currentRevision();

  /** For health checks: throws unless the store can serve a read. It may give up sooner than a read would. */
  default void probe() {
    long _ = currentRevision();
  }

  /** Watches the keys with this prefix from {@code fromRevision} on. Does not block: the watch reports errors. */
  StoreWatch watch(String prefix, long fromRevision);

  /**
   * Whether {@link StoreWatch#requestProgress} can be relied on. Old etcd versions may report progress past events that
   * they have not sent (etcd #15220, #17507).
   */
  boolean confirmsProgress();

  /** Whether the store runs in other processes, so that it can be restored from a backup while this server runs. */
  default boolean isExternal() {
    return true;
  }

  /** False while the store's member in this process is still joining its cluster. */
  default boolean hasJoined() {
    return true;
  }

  /** Returns health checks, by name, for other dependencies of reads and writes, such as KMS. They may block. */
  default Map<String, BooleanSupplier> checks() {
    return Map.of();
  }

  /** Returns metrics for the API server's {@code /metrics}. */
  default List<Family> metrics() {
    return List.of();
  }

  /** Compacts the history below {@code revision}. Does nothing if it is already compacted. */
  void compact(long revision);

  @Override
  void close();
}
