package dev.keelson.orchestrator.client.https;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The server URLs that a program has learned at run time, shared by all its {@link ServerRing}s. Thread-safe. */
public final class LearnedServers {
  private volatile List<String> urls = List.of();
  private volatile Optional<String> preferred = Optional.empty();
  private final Optional<String> replacement;
  private final List<Consumer<Predicate<String>>> rings = new CopyOnWriteArrayList<>();

  public LearnedServers() {
    this(Optional.empty());
  }

  /** With a replacement, rings use that URL instead of those in their kubeconfigs. */
  public LearnedServers(Optional<String> replacement) {
    this.replacement = replacement;
  }

  Optional<String> replacement() {
    return replacement;
  }

  /** Sets the servers. They get the credentials of the first kubeconfig, and must present a certificate of its CA. */
  public void set(List<String> urls) {
    this.urls = List.copyOf(urls);
  }

  public List<String> urls() {
    return urls;
  }

  /** Makes each ring check its server at once if the URL matches. Does not block. */
  public void suspect(Predicate<String> url) {
    rings.forEach(ring -> ring.accept(url));
  }

  /** Returns the task that removes the listener. */
  Runnable onSuspicion(Consumer<Predicate<String>> listener) {
    rings.add(listener);
    return () -> rings.remove(listener);
  }

  /** The server that a ring has switched to last. New rings begin there. */
  Optional<String> preferred() {
    return preferred;
  }

  void prefer(String url) {
    preferred = Optional.of(url);
  }
}
