package dev.keelson.bench.load;

import dev.keelson.api.proto.etcd.PutResponse;
import dev.keelson.bench.wire.Methods;
import dev.keelson.bench.wire.PutTemplate;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/** Puts a large value under each key once. Scripts with the same {@code place} share the work. */
final class LargeScript implements Script {
  private final PutTemplate template = new PutTemplate(Workloads.LARGE_BYTES);
  private final int keys;
  private final AtomicInteger place;
  private final RandomGenerator random;
  private int number;

  LargeScript(int keys, AtomicInteger place, RandomGenerator random) {
    this.keys = keys;
    this.place = place;
    this.random = random;
  }

  @Override
  public boolean done() {
    number = place.getAndIncrement();
    return number >= keys;
  }

  @Override
  public MethodDescriptor<byte[], byte[]> next() {
    return Methods.PUT;
  }

  @Override
  public byte[] request() {
    return template.fill(Workloads.SPACE, number, random);
  }

  @Override
  public boolean accepts(byte[] answer) throws IOException {
    return PutResponse.parseFrom(answer).getHeader().getRevision() > 1;
  }
}
