package dev.keelson.serving.grpc.message;

import io.grpc.Status;

/** The error for a message that is too large, with the text of Go's gRPC, which clients recognise. */
public final class MessageSize {
  private MessageSize() {}

  public static Status refusal(long bytes, int bytesMax) {
    return Status.RESOURCE_EXHAUSTED
        .withDescription("grpc: received message larger than max (" + bytes + " vs. " + bytesMax + ")");
  }
}
