package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.v2.text.Answers;
import dev.keelson.serving.http.AnswerStream;
import dev.keelson.serving.http.HttpCall;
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
  private final KeysAnswers answers;
  private final boolean streams;
  private final BooleanSupplier outdated;
  private @Nullable AnswerStream stream;

  /** @param outdated whether the watch was admitted with permissions that had already changed */
  KeysWatch(HttpCall call, KeysAnswers answers, boolean streams, BooleanSupplier outdated) {
    this.call = call;
    this.answers = answers;
    this.streams = streams;
    this.outdated = outdated;
  }

  @Override
  public void registered(TreeWatcher watcher, long index) {
    var begun = call.begin(200, Answers.JSON, answers.headers(index));
    begun.onDisconnect(watcher::remove);
    stream = begun;
  }

  @Override
  public void refused(TreeRefusal refusal) {
    answers.refuse(call, KeysError.of(refusal));
  }

  @Override
  public void ready(TreeWatcher watcher) {
    if (stream == null) {
      throw new IllegalStateException("received an event before the watch was established");
    }
    pass(watcher, stream);
  }

  private void pass(TreeWatcher watcher, AnswerStream to) {
    switch (watcher.next()) {
      case TreeWatcher.Next.Event _ when outdated.getAsBoolean() -> {
        watcher.remove();
        to.end();
      }
      case TreeWatcher.Next.Event(var event) ->
          to.write(TreeJson.event(event), streams ? () -> pass(watcher, to) : to::end);
      case TreeWatcher.Next.Nothing() -> {}
      case TreeWatcher.Next.End() -> to.end();
    }
  }
}
