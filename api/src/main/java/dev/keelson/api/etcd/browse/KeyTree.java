package dev.keelson.api.etcd.browse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.store.View;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Lists the keys with a prefix. All keys that share their bytes up to the next slash appear as one folder. Each entry
 * costs one seek, whereas a range request counts all keys of its range. Blocks.
 *
 * @param readable the keys outside of these ranges are treated as absent
 */
record KeyTree(View view, List<KeyRange> readable, KeyQuery query) {
  static final int PAGE_ENTRIES_MAX = 100;

  /** A page ends early if its keys total more than this. */
  static final int PAGE_BYTES_MAX = 256 << 10;

  /** {@code next} in the result is the {@code from} of the following page. */
  ObjectNode page() {
    checkRevision();
    var page = Documents.object().put("revision", Long.toString(view.revision()))
        .put("oldestRevision", Long.toString(oldestRevision()));
    var entries = page.putArray("entries");
    var found = firstFrom(max(query.prefix(), query.from()));
    for (long bytes = 0; found.isPresent() && entries.size() < PAGE_ENTRIES_MAX && bytes < PAGE_BYTES_MAX; ) {
      KeyValue kv = found.get();
      Optional<Bytes> folder = folder(kv.key());
      entries.add(folder.map(name -> Documents.object().put("key", name.array()).put("folder", true))
          .orElseGet(() -> Documents.object().put("key", kv.key().array()).put("size", kv.value().size())
              .put("modRevision", Long.toString(kv.modRevision()))));
      bytes += folder.orElse(kv.key()).size();
      found = firstFrom(folder.flatMap(KeyTree::endOf).orElseGet(kv.key()::successor));
    }
    found.ifPresent(kv -> page.put("next", folder(kv.key()).orElse(kv.key()).array()));
    return page;
  }

  private long oldestRevision() {
    return Math.max(1, view.compactedTo());
  }

  private void checkRevision() {
    if (query.revision() > view.revision()) {
      throw refusal(EtcdError.FUTURE_REVISION, "the newest revision is " + view.revision());
    }
    if (query.revision() != 0 && query.revision() < oldestRevision()) {
      throw refusal(EtcdError.COMPACTED, "the oldest revision that is kept is " + oldestRevision());
    }
  }

  private static StatusRuntimeException refusal(EtcdError error, String remedy) {
    return error.status().withDescription(error.text() + "; " + remedy).asRuntimeException();
  }

  /** Returns the first readable key with the prefix that is not before {@code from}. */
  private Optional<KeyValue> firstFrom(Bytes from) {
    Optional<Bytes> end = endOf(query.prefix());
    return readable.stream()
        .map(range -> new KeyRange(max(from, range.from()), earlierEnd(end, range.to())))
        .flatMap(range -> view.first(range, query.revision()).stream()).findFirst();
  }

  private Optional<Bytes> folder(Bytes key) {
    for (int at = query.prefix().size(); at < key.size(); at++) {
      if (key.array()[at] == '/') {
        return Optional.of(key.slice(0, at + 1));
      }
    }
    return Optional.empty();
  }

  /** Returns the first key after all those with the prefix; empty if there is none. */
  private static Optional<Bytes> endOf(Bytes prefix) {
    for (int last = prefix.size() - 1; last >= 0; last--) {
      if (prefix.array()[last] != (byte) 0xff) {
        byte[] end = Arrays.copyOf(prefix.array(), last + 1);
        end[last]++;
        return Optional.of(Bytes.wrap(end));
      }
    }
    return Optional.empty();
  }

  private static Bytes max(Bytes one, Bytes other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private static Optional<Bytes> earlierEnd(Optional<Bytes> one, Optional<Bytes> other) {
    return one.isEmpty() || (other.isPresent() && other.get().compareTo(one.get()) < 0) ? other : one;
  }
}
