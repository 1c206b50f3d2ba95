package dev.keelson.store.command;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import java.util.List;

/**
 * A part of a state that is imported into a new store. Several members may import the same parts at the same time: each
 * part counts once and in order, and parts of another source are ignored.
 *
 * @param source the identity of the imported state
 * @param step the number of this part, starting at 0
 * @param rows the rows in the order in which they were written; later ones replace earlier ones
 * @param revision the revision of the whole state in the last part; 0 in the others
 */
public record RestorePart(Bytes source, long step, List<Row> rows, long revision) {
  /** One version of a key, or its deletion; {@code sub} is its sub-revision. */
  public record Row(KeyValue kv, long sub, boolean deleted) {}

  public RestorePart {
    rows = List.copyOf(rows);
  }

  static void write(FieldWriter out, RestorePart part) {
    out.bytes(part.source).number(part.step).number(part.revision).list(part.rows, RestorePart::write);
  }

  static RestorePart read(FieldReader in) {
    Bytes source = in.bytes();
    long step = in.number();
    long revision = in.number();
    return new RestorePart(source, step, in.list(RestorePart::readRow), revision);
  }

  private static void write(FieldWriter out, Row row) {
    byte[] tail = new byte[row.kv.tailSize()];
    row.kv.writeTail(tail, 0);
    out.bytes(row.kv.key()).bytes(Bytes.wrap(tail)).number(row.sub).octet(row.deleted ? 1 : 0);
  }

  private static Row readRow(FieldReader in) {
    return new Row(KeyValue.ofTail(in.bytes(), in.bytes().array(), 0), in.number(), in.octet() == 1);
  }
}
