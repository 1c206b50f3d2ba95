/**
 * gRPC over the HTTP/2 client: length-prefixed messages, and a status in the trailers.
 *
 * <p>Start at {@link dev.keelson.etcdctl.grpc.Call}. A call belongs to the thread that created it; one thread may send
 * on a stream while another receives.
 *
 * <p>Must not know: which RPCs there are, endpoints, retries.
 */
@NullMarked
package dev.keelson.etcdctl.grpc;

import org.jspecify.annotations.NullMarked;
