package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.EventLoopResponseStream;
import dev.keelson.serving.http.Replier;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.RejectedExecutionException;

/** Sends the response of one HTTP/1.1 request, from any thread. */
record Http1Replier(Http1Connection connection, ChannelHandlerContext context, RequestHead request) implements Replier {
  /** On the event loop, the response is flushed together with the others of the same read. */
  @Override
  public void reply(BufferedResponse response) {
    if (context.executor().inEventLoop()) {
      connection.writeResponse(context, request, response);
    } else {
      post(() -> {
        connection.writeResponse(context, request, response);
        context.flush();
      });
    }
  }

  @Override
  public ResponseStream begin(BufferedResponse head, boolean finite) {
    var begun = new EventLoopResponseStream(
        context.executor(), new Http1BodySink(context, request, () -> connection.streamEnded(context)));
    post(() -> connection.beginStream(context, request, head, begun, finite));
    return begun;
  }

  @Override
  public void onDisconnect(Runnable disconnected) {
    if (context.executor().inEventLoop()) {
      connection.runOnDisconnect(disconnected);
    } else {
      post(() -> {
        if (context.channel().isActive()) {
          connection.runOnDisconnect(disconnected);
        } else {
          disconnected.run();
        }
      });
    }
  }

  @Override
  public void authenticated() {
    connection.trackedConnection().authenticated();
  }

  @Override
  public boolean canUpgrade() {
    return true;
  }

  @Override
  public Tunnel upgrade(BufferedResponse head) {
    var tunnel = new Http1Tunnel(context.channel());
    post(() -> connection.upgrade().toTunnel(context, head, tunnel));
    return tunnel;
  }

  @Override
  public WebSocket openWebSocket(BufferedResponse head) {
    var socket = connection.socket(context);
    post(() -> connection.upgrade().toWebSocket(context, head, socket));
    return socket;
  }

  private void post(Runnable task) {
    try {
      context.executor().execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }
}
