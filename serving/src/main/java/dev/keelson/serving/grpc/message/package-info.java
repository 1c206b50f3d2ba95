/**
 * Reads and writes the messages of a gRPC call on its HTTP/2 stream.
 *
 * <p>Start at {@link dev.keelson.serving.grpc.message.WireMessage} for services that encode their own responses. The
 * connection's event loop owns all state; reader threads produce large messages in chunks.
 *
 * <p>Must not know: services, deadlines, how a call ends.
 */
@NullMarked
package dev.keelson.serving.grpc.message;

import org.jspecify.annotations.NullMarked;
