package dev.keelson.api.etcd;

import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What a client hears first by a WebSocket: a message, or why there is none. */
final class FirstMessage implements WebSocket.Listener {
  private final CompletableFuture<String> received = new CompletableFuture<>();

  String get() throws Exception {
    return received.get(60, TimeUnit.SECONDS);
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
    received.complete(text.toString());
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
    received.complete("closed " + status + ": " + reason);
    return null;
  }

  @Override
  public void onError(WebSocket from, Throwable error) {
    received.completeExceptionally(error);
  }
}
