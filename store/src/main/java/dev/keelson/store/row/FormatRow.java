package dev.keelson.store.row;

/** The row of the data format. Every release checks it when it opens a state, also one that a leader has sent. */
public final class FormatRow {
  private FormatRow() {}

  public static byte[] rowKey() {
    return RowKey.meta("format");
  }

  public static byte[] encode(int format) {
    return Numbers.encode(format);
  }

  public static int decode(byte[] row) {
    return Math.toIntExact(Numbers.decode(row, 1)[0]);
  }
}
