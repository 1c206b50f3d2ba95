package dev.keelson.store.mvcc;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Varint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Sorts rows as a query requests. With a limit it never holds more rows than that. When the result becomes too large,
 * it drops the values, unless they are the sort key. One request's thread uses an instance.
 */
public final class SortedRows {
  /** The heap overhead of one row. */
  private static final int ROW_OVERHEAD_BYTES = 100;

  private final RangeQuery query;
  private final long max;
  private final long wireBytesMax;
  private final Comparator<KeyValue> order;
  private final PriorityQueue<Row> worstFirst;
  private long heldBytes;
  private long wireBytes;
  private boolean hasNoValues;
  private boolean dropped;

  /** A row with its size in the response. */
  private record Row(KeyValue kv, int wireBytes) {
    private long heldBytes() {
      return (long) ROW_OVERHEAD_BYTES + kv.wireSize();
    }
  }

  /** Values are dropped once the response exceeds {@code wireBytesMax}. */
  public SortedRows(RangeQuery query, long wireBytesMax) {
    this.query = query;
    this.max = Math.max(query.limit(), 0);
    this.wireBytesMax = wireBytesMax;
    this.order = order(query);
    this.worstFirst = new PriorityQueue<>(Comparator.comparing(Row::kv, order.reversed()));
  }

  public void add(KeyValue kv) {
    int body = RangeExecutor.project(query, kv).wireSize();
    put(new Row(hasNoValues ? kv.withoutValue() : kv, 1 + Varint.size(body) + body));
    if (max > 0 && worstFirst.size() > max) {
      subtract(worstFirst.remove());
      dropped = true;
    }
    if (!hasNoValues && wireBytes > wireBytesMax && query.target() != RangeQuery.Target.VALUE) {
      dropValues();
    }
  }

  /** Whether the limit left out any rows. */
  public boolean dropped() {
    return dropped;
  }

  public boolean hasNoValues() {
    return hasNoValues;
  }

  /** Estimates the heap size of the rows. */
  public long heldBytes() {
    return heldBytes;
  }

  /** Returns the size of the rows in a response, each with tag and length. */
  public long wireBytes() {
    return wireBytes;
  }

  public List<KeyValue> inOrder() {
    var rows = new ArrayList<KeyValue>(worstFirst.size());
    worstFirst.forEach(row -> rows.add(row.kv));
    rows.sort(order);
    return rows;
  }

  private void dropValues() {
    hasNoValues = true;
    List<Row> withValues = List.copyOf(worstFirst);
    worstFirst.clear();
    heldBytes = 0;
    wireBytes = 0;
    withValues.forEach(row -> put(new Row(row.kv.withoutValue(), row.wireBytes)));
  }

  private void put(Row row) {
    worstFirst.add(row);
    heldBytes += row.heldBytes();
    wireBytes += row.wireBytes;
  }

  private void subtract(Row row) {
    heldBytes -= row.heldBytes();
    wireBytes -= row.wireBytes;
  }

  /** Breaks ties by key, where etcd leaves the order undefined. */
  private static Comparator<KeyValue> order(RangeQuery query) {
    Comparator<KeyValue> ascending = switch (query.target()) {
      case KEY -> Comparator.comparing(KeyValue::key);
      case VERSION -> Comparator.comparingLong(KeyValue::version);
      case CREATE -> Comparator.comparingLong(KeyValue::createRevision);
      case MOD -> Comparator.comparingLong(KeyValue::modRevision);
      case VALUE -> Comparator.comparing(KeyValue::value);
    };
    var directed = query.order() == RangeQuery.Order.DESCEND ? ascending.reversed() : ascending;
    return directed.thenComparing(KeyValue::key);
  }
}
