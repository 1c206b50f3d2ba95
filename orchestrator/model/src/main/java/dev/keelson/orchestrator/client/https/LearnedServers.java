package dev.keelson.orchestrator.client.https;

import java.util.List;
import java.util.Optional;

/** What all {@link ServerRing}s of a program know about its cluster's servers beyond their kubeconfigs. Any thread. */
public final class LearnedServers {
  private volatile List<String> urls = List.of();
  private volatile Optional<String> preferred = Optional.empty();
  private final Optional<String> replacement;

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

  /** They get the credentials of the first kubeconfig, and must present a certificate of its CA. */
  public void set(List<String> urls) {
    this.urls = List.copyOf(urls);
  }

  public List<String> urls() {
    return urls;
  }

  /** The server that a ring has switched to last. New rings begin there. */
  Optional<String> preferred() {
    return preferred;
  }

  void prefer(String url) {
    preferred = Optional.of(url);
  }
}
