package dev.keelson.api.etcd.watch;

import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.store.watch.event.EventBatch;
import io.netty.buffer.ByteBuf;

/** A watch response with events: its own header, then a part of a batch that many watchers share. */
final class EventsResponse implements WireMessage.Whole {
  /** The size of the {@code fragment} field: tag and value. */
  static final int FRAGMENT_BYTES = 2;

  private static final int TAG_FRAGMENT = 7 << 3;

  private final ResponseHead head;
  private final boolean fragment;
  private final EventBatch batch;
  private final int start;
  private final int end;

  /** {@code start} and {@code end} are the offsets of the events in the encoded batch. */
  EventsResponse(ResponseHead head, boolean fragment, EventBatch batch, int start, int end) {
    this.head = head;
    this.fragment = fragment;
    this.batch = batch;
    this.start = start;
    this.end = end;
  }

  @Override
  public long wireSize() {
    return (long) head.size() + (fragment ? FRAGMENT_BYTES : 0) + end - start;
  }

  @Override
  public void writeTo(ByteBuf out) {
    head.writeTo(out);
    if (fragment) {
      out.writeByte(TAG_FRAGMENT);
      out.writeByte(1);
    }
    out.writeBytes(batch.wire(), start, end - start);
  }
}
