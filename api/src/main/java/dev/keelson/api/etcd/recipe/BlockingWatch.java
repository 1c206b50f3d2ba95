package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.InProcessCalls;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A watch, read by the thread that opened it. Flow control keeps its queue short. */
final class BlockingWatch implements AutoCloseable {
  private sealed interface Item {
    record Response(WatchResponse response, long bytes) implements Item {}

    record End(Status why) implements Item {}
  }

  private final BlockingQueue<Item> items = new LinkedBlockingQueue<>();
  private final InProcessCall<?, ?> call;

  private BlockingWatch(InProcessCalls services, Metadata headers, Attributes attributes) {
    this.call = services.start(WatchGrpc.getWatchMethod(), headers, attributes, new Receiver(items));
  }

  static BlockingWatch open(
      InProcessCalls services, Metadata headers, Attributes attributes, ByteString key, ByteString end, long revision) {
    var events = new BlockingWatch(services, headers, attributes);
    events.call.sendObject(WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end).setStartRevision(revision))
        .build());
    return events;
  }

  /** Returns the next response with events. Throws a status when there will be none. */
  WatchResponse next() throws InterruptedException {
    while (true) {
      switch (items.take()) {
        case Item.End(Status why) -> throw why.asRuntimeException();
        case Item.Response(WatchResponse response, long bytes) -> {
          call.markRead(bytes);
          if (response.getCanceled()) {
            throw Status.UNKNOWN.withDescription(reason(response)).asRuntimeException();
          }
          if (response.getEventsCount() > 0) {
            return response;
          }
        }
      }
    }
  }

  private static String reason(WatchResponse response) {
    return response.getCancelReason().isEmpty() ? "lost watcher waiting for delete" : response.getCancelReason();
  }

  @Override
  public void close() {
    call.cancel();
  }

  private record Receiver(BlockingQueue<Item> items) implements InProcessCall.Caller {
    @Override
    public void onResponse(InProcessCall<?, ?> from, WireMessage answer) {
      try {
        items.add(new Item.Response(WatchResponse.parseFrom(InProcessCalls.bytes(answer)), answer.wireSize()));
      } catch (InvalidProtocolBufferException broken) {
        throw new IllegalStateException("the watch service returned an invalid WatchResponse", broken);
      }
    }

    @Override
    public void ended(Status status) {
      items.add(new Item.End(status));
    }
  }
}
