package dev.keelson.api.etcd.takeover;

import dev.keelson.store.command.RestorePart;
import dev.keelson.store.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Deterministically splits a state into parts that fit into log entries. Only the importing thread uses it. */
final class ImportBatcher {
  /** Well below the largest request, and large enough to make the overhead per part negligible. */
  private static final int PART_BYTES = 256 << 10;

  private final Bytes source;
  private final Consumer<RestorePart> consumer;
  private final List<RestorePart.Row> rows = new ArrayList<>();
  private int bytes;
  private long step;

  ImportBatcher(Bytes source, Consumer<RestorePart> consumer) {
    this.source = source;
    this.consumer = consumer;
  }

  /** Emits an empty part, which announces the import and blocks all other writes. */
  void begin() {
    consumer.accept(new RestorePart(source, 0, List.of(), 0));
  }

  void add(RestorePart.Row row) {
    int size = row.kv().wireSize();
    if (!rows.isEmpty() && bytes + size > PART_BYTES) {
      emit(0);
    }
    rows.add(row);
    bytes += size;
  }

  /** Emits the last part, which carries the revision of the whole state. */
  void finish(long revision) {
    emit(revision);
  }

  private void emit(long revision) {
    consumer.accept(new RestorePart(source, step, rows, revision));
    step++;
    rows.clear();
    bytes = 0;
  }
}
