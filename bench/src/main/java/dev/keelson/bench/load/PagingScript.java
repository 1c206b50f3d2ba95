package dev.keelson.bench.load;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.bench.wire.Keys;
import dev.keelson.bench.wire.Methods;
import io.grpc.MethodDescriptor;
import java.io.IOException;

/** Reads all keys of a space as kube-apiserver does: in pages, at the revision of the first. Checks every count. */
final class PagingScript implements Script {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private final RangeRequest.Builder request = RangeRequest.newBuilder()
      .setKey(ByteString.copyFrom(Keys.key(Workloads.SPACE, 0)))
      .setRangeEnd(ByteString.copyFrom(Keys.end(Workloads.SPACE)))
      .setLimit(Workloads.PAGE_KEYS);
  private int remaining;

  PagingScript(int keys) {
    this.remaining = keys;
  }

  @Override
  public boolean done() {
    return remaining == 0;
  }

  @Override
  public MethodDescriptor<byte[], byte[]> next() {
    return Methods.RANGE;
  }

  @Override
  public byte[] request() {
    return request.build().toByteArray();
  }

  @Override
  public boolean accepts(byte[] answer) throws IOException {
    var page = RangeResponse.parseFrom(answer);
    if (page.getCount() != remaining || page.getKvsCount() != Math.min(remaining, Workloads.PAGE_KEYS)) {
      return false;
    }
    remaining -= page.getKvsCount();
    request.setKey(page.getKvsList().getLast().getKey().concat(ZERO));
    if (request.getRevision() == 0) {
      request.setRevision(page.getHeader().getRevision());
    }
    return page.getMore() == (remaining > 0);
  }
}
