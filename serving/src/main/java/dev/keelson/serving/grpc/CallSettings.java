package dev.keelson.serving.grpc;

import java.util.concurrent.Executor;

/**
 * Settings that all calls share.
 *
 * @param messageBytesMax the size of the largest accepted request
 * @param outboxBytesMax the unsent bytes of a call at which {@code isReady} turns false
 * @param readers the executor that produces the chunks of large responses
 */
public record CallSettings(int messageBytesMax, int outboxBytesMax, CallMetrics metrics, Executor readers) {}
