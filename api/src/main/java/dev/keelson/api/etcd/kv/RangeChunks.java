package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.model.KeyRange;

/**
 * Reads a range in chunks, all at one revision. Nothing is held between two chunks, so a client that stops reading pins
 * no state of the store; as in etcd, a compaction past that revision fails the next chunk. Reader threads call it, one
 * at a time.
 */
final class RangeChunks {
  /** As in etcd: a small first chunk arrives early, and the following ones double. */
  private static final int FIRST_KEYS_MAX = 10;

  private final Store store;
  private final Headers headers;
  private final RangeQuery query;
  private KeyRange rest;
  private long keysMax = FIRST_KEYS_MAX;
  private long sent;
  /** The store's revision when the first chunk was read; 0 before. */
  private long startRevision;

  RangeChunks(Store store, Headers headers, RangeQuery query) {
    this.store = store;
    this.headers = headers;
    this.query = query;
    this.rest = query.range();
  }

  /** Returns the next chunk. Only the last one has a header, {@code more} and {@code count}. May block on the disk. */
  RangeResponse next() {
    try (View view = store.view()) {
      if (startRevision == 0) {
        startRevision = view.revision();
      }
      var chunk = RangeResponse.newBuilder();
      if (query.countOnly()) {
        return chunk.setHeader(headers.at(startRevision)).setCount(countRest(view)).build();
      }
      long limit = query.limit() > 0 ? Math.min(keysMax, query.limit() - sent) : keysMax;
      RangeResult page = resultOf(view.page(remainingQuery(limit, false), Limits.RANGE_HELD_BYTES_MAX));
      page.kvs().forEach(kv -> chunk.addKvs(KvResponses.keyValue(kv)));
      sent += page.kvs().size();
      if (!page.more()) {
        return chunk.setHeader(headers.at(startRevision)).setCount(sent).build();
      }
      rest = new KeyRange(page.kvs().getLast().key().successor(), rest.to());
      keysMax = 2L * page.kvs().size();
      if (sent == query.limit()) {
        chunk.setHeader(headers.at(startRevision)).setMore(true).setCount(sent + countRest(view));
      }
      return chunk.build();
    }
  }

  private long countRest(View view) {
    return resultOf(view.range(remainingQuery(0, true), 0)).count();
  }

  private RangeQuery remainingQuery(long limit, boolean countOnly) {
    return new RangeQuery(rest, limit, query.revision() > 0 ? query.revision() : startRevision, RangeQuery.Order.NONE,
        RangeQuery.Target.KEY, query.keysOnly(), countOnly, 0, 0, 0, 0);
  }

  private static RangeResult resultOf(RangeOutcome answer) {
    return switch (answer) {
      case RangeOutcome.Held(var result) -> result;
      case RangeOutcome.Refused(var refusal) -> throw Errors.of(refusal).exception();
      case RangeOutcome.Streamed _ -> throw new IllegalStateException("pages and counts are never streamed");
    };
  }
}
