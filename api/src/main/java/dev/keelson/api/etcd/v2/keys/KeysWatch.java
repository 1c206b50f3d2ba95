package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.watch.TreeSink;
import dev.keelson.store.v2.watch.TreeWatcher;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The response of a watch. Its headers are sent as soon as the watch is registered. The next event is taken when the
 * previous one has been sent, so the events for a slow client wait at the hub, which eventually ends the watch. Called
 * first by the hub's loop and then by the connection's, never by both at once.
 */
final class KeysWatch implements TreeSink {
  private final HttpCall call;
  private final KeysResponses responses;
  private final boolean streams;
  private final BooleanSupplier outdated;
  private @Nullable ResponseStream stream;

  /** @param outdated whether the watch was admitted with permissions that had already changed */
  KeysWatch(HttpCall call, KeysResponses responses, boolean streams, BooleanSupplier outdated) {
    this.call = call;
    this.responses = responses;
    this.streams = streams;
    this.outdated = outdated;
  }

  @Override
  public void registered(TreeWatcher watcher, long index) {
    var begun = call.begin(200, JsonResponses.JSON, responses.headers(index));
    begun.onDisconnect(watcher::remove);
    stream = begun;
  }

  @Override
  public void refused(TreeRefusal refusal) {
    responses.refuse(call, KeysError.of(refusal));
  }

  @Override
  public void ready(TreeWatcher watcher) {
    if (stream == null) {
      throw new IllegalStateException("received an event before the watch was established");
    }
    sendNext(watcher, stream);
  }

  private void sendNext(TreeWatcher watcher, ResponseStream to) {
    switch (watcher.next()) {
      case TreeWatcher.Next.Event _ when outdated.getAsBoolean() -> {
        watcher.remove();
        to.end();
      }
      case TreeWatcher.Next.Event(var event) ->
          to.write(TreeJson.event(event), streams ? () -> sendNext(watcher, to) : to::end);
      case TreeWatcher.Next.Nothing() -> {}
      case TreeWatcher.Next.End() -> to.end();
    }
  }
}
