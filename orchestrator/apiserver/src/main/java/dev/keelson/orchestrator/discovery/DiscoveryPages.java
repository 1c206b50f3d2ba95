package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The discovery pages, by path without a trailing slash. They are created again on the first request after the registry
 * has changed.
 */
public final class DiscoveryPages {
  private final Supplier<Registry> registry;
  private final Supplier<List<AggregatedVersion>> others;
  private final String serverAddress;
  private final AtomicReference<@Nullable DiscoveryDocuments> documents = new AtomicReference<>();

  /**
   * The documents are built at the first request.
   *
   * @param registry what is served now
   * @param others what is served beside it; another list when it has changed
   * @param serverAddress host and port, for clients inside the cluster
   */
  public DiscoveryPages(
      Supplier<Registry> registry, Supplier<List<AggregatedVersion>> others, String serverAddress) {
    this.registry = registry;
    this.others = others;
    this.serverAddress = serverAddress;
  }

  private DiscoveryDocuments documents() {
    var now = registry.get();
    var beside = others.get();
    var made = documents.get();
    if (made == null || made.registry() != now || !made.others().equals(beside)) {
      made = DiscoveryDocuments.of(now, beside, serverAddress);
      documents.set(made);
    }
    return made;
  }

  public List<String> paths() {
    return documents().legacy().keySet().stream().sorted().toList();
  }

  /** Answers, if this is a page of discovery. */
  public boolean answer(ApiCall call) {
    var path = call.info().path().replaceAll("/+$", "");
    var all = documents();
    var page = all.legacy().get(path);
    if (page == null) {
      return false;
    }
    var aggregate = wanted(call.http()).map(version -> path + " " + version).map(all.aggregated()::get);
    if (aggregate.isPresent()) {
      aggregate.get().answer(call);
    } else {
      call.reply(200, page);
    }
    return true;
  }

  /** The newest version of the aggregated document that the client can read, by its own order of preference. */
  private static Optional<String> wanted(HttpCall call) {
    return call.header("accept").flatMap(AggregateChoice::of);
  }
}
