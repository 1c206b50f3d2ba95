package dev.keelson.serving.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Records the metrics of calls. Event loops and other threads call it, so it must be thread-safe and cheap. */
public interface CallMetrics {
  CallMetrics NONE = new CallMetrics() {};

  default void callStarted(MethodDescriptor<?, ?> method) {}

  default void messageReceived(MethodDescriptor<?, ?> method, int bytes) {}

  default void messageSent(MethodDescriptor<?, ?> method, long bytes) {}

  default void callEnded(MethodDescriptor<?, ?> method, Status status, long nanos) {}
}
