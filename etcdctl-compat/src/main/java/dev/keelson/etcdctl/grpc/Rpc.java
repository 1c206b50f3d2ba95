package dev.keelson.etcdctl.grpc;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;

/** A method of a service: its path, its request, and how to parse its responses. */
public record Rpc<Q extends MessageLite, A extends MessageLite>(String path, Parser<A> answers, MessageLimits limits) {
  private static final int PREFIX_BYTES = 5;

  public Rpc(String path, Parser<A> answers) {
    this(path, answers, MessageLimits.NONE);
  }

  /** Returns a copy with these limits. */
  public Rpc<Q, A> withLimits(MessageLimits others) {
    return new Rpc<>(path, answers, others);
  }

  /** Encodes an uncompressed "Length-Prefixed-Message" (gRPC over HTTP/2). */
  byte[] framed(Q message) {
    var bytes = ByteBuffer.allocate(PREFIX_BYTES + message.getSerializedSize());
    bytes.put((byte) 0).putInt(message.getSerializedSize()).put(message.toByteArray());
    return bytes.array();
  }
}
