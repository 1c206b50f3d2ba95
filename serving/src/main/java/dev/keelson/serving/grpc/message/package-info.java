/**
 * The messages of a gRPC call on its stream: split from incoming bytes, written in order, large ones in pieces.
 *
 * <p>Enter at {@link dev.keelson.serving.grpc.message.WireMessage} for services that encode their own responses. Owned
 * by the event loop of the call's connection.
 *
 * <p>Must not know: services, deadlines, how a call ends.
 */
@NullMarked
package dev.keelson.serving.grpc.message;

import org.jspecify.annotations.NullMarked;
