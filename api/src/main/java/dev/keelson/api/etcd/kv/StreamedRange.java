package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.call.Limits;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.store.RangeCursor;
import dev.keelson.store.model.KeyValue;
import io.netty.buffer.ByteBuf;

/** A range response that is read from the store while it is sent. Reader threads call it, one at a time. */
final class StreamedRange implements WireMessage.Chunked {
  private final byte[] header;
  private final RangeCursor cursor;
  private byte[] scratch = new byte[0];
  private boolean headerWritten;
  private boolean tailWritten;

  StreamedRange(byte[] header, RangeCursor cursor) {
    this.header = header;
    this.cursor = cursor;
  }

  @Override
  public long wireSize() {
    var summary = cursor.summary();
    return RangeWire.headerSize(header) + summary.wireBytes() + RangeWire.tailSize(summary.more(), summary.count());
  }

  @Override
  public void writeNext(ByteBuf out) {
    int end = out.writerIndex() + Limits.RANGE_CHUNK_BYTES;
    if (!headerWritten) {
      headerWritten = true;
      reserve(RangeWire.headerSize(header));
      out.writeBytes(scratch, 0, RangeWire.putHeader(scratch, 0, header));
    }
    while (!tailWritten && out.writerIndex() < end) {
      cursor.next().ifPresentOrElse(row -> writeRow(out, row), () -> writeTail(out));
    }
  }

  private void writeRow(ByteBuf out, KeyValue row) {
    reserve(RangeWire.rowSize(row));
    out.writeBytes(scratch, 0, RangeWire.putRow(scratch, 0, row));
  }

  private void writeTail(ByteBuf out) {
    tailWritten = true;
    var summary = cursor.summary();
    reserve(RangeWire.tailSize(summary.more(), summary.count()));
    out.writeBytes(scratch, 0, RangeWire.putTail(scratch, 0, summary.more(), summary.count()));
  }

  private void reserve(int bytes) {
    if (scratch.length < bytes) {
      scratch = new byte[Math.max(bytes, 2 * scratch.length)];
    }
  }

  @Override
  public void close() {
    cursor.close();
  }
}
