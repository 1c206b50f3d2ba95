package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.Answer;
import dev.keelson.serving.http.AnswerStream;
import dev.keelson.serving.http.LoopStream;
import dev.keelson.serving.http.Replier;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.RejectedExecutionException;

/** Sends the response of one HTTP/1.1 request, from any thread. */
record Http1Replier(Http1Connection connection, ChannelHandlerContext context, RequestHead request) implements Replier {
  /** On the event loop, the response is flushed together with the others of the same read. */
  @Override
  public void reply(Answer answer) {
    if (context.executor().inEventLoop()) {
      connection.answered(context, request, answer);
    } else {
      later(() -> {
        connection.answered(context, request, answer);
        context.flush();
      });
    }
  }

  @Override
  public AnswerStream begin(Answer head, boolean finite) {
    var begun = new LoopStream(
        context.executor(), new Http1Outlet(context, request, () -> connection.ended(context)));
    later(() -> connection.streamed(context, request, head, begun, finite));
    return begun;
  }

  @Override
  public void onDisconnect(Runnable gone) {
    if (context.executor().inEventLoop()) {
      connection.runOnDisconnect(gone);
    } else {
      later(() -> {
        if (context.channel().isActive()) {
          connection.runOnDisconnect(gone);
        } else {
          gone.run();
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
  public Tunnel upgrade(Answer head) {
    var tunnel = new Http1Tunnel(context.channel());
    later(() -> connection.upgrade().toTunnel(context, head, tunnel));
    return tunnel;
  }

  @Override
  public WebSocket openWebSocket(Answer head) {
    var socket = connection.socket(context);
    later(() -> connection.upgrade().toWebSocket(context, head, socket));
    return socket;
  }

  private void later(Runnable task) {
    try {
      context.executor().execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }
}
