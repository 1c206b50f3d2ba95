package dev.keelson.serving.http.server;

import dev.keelson.serving.grpc.GrpcRouter;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.h2.Stream;
import dev.keelson.serving.http.h2.StreamReader;
import dev.keelson.serving.http.h2.StreamRouter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2Headers;
import org.jspecify.annotations.Nullable;

/** Distinguishes gRPC from other requests of a connection by the content type. */
record ContentRouter(
    GrpcRouter grpc, HttpHandler http, int bodyBytesMax, ClientIdentity client, TrackedConnection trackedConnection)
    implements StreamRouter {
  @Override
  public @Nullable StreamReader open(Stream stream, Http2Headers headers, boolean last) {
    if (GrpcRouter.isGrpc(headers.get(HttpHeaderNames.CONTENT_TYPE))) {
      return grpc.open(stream, headers, last);
    }
    var exchange = new Http2Exchange(stream, headers, http, bodyBytesMax, client, trackedConnection);
    exchange.open(last);
    return exchange;
  }
}
