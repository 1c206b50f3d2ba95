package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the discovery documents, rebuilt on the first request after the resources have changed. Thread-safe. */
public final class DiscoveryPages {
  private final Supplier<Registry> registry;
  private final Supplier<List<AggregatedVersion>> others;
  private final String serverAddress;
  private final AtomicReference<@Nullable DiscoveryDocuments> documents = new AtomicReference<>();

  /**
   * @param registry supplies the resources that this server serves
   * @param others supplies the group versions outside the registry, such as those of aggregated servers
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

  /** Responds and returns true if the request is for a discovery document. */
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

  /** Returns the version of the aggregated document, if the client prefers that format. */
  private static Optional<String> wanted(HttpCall call) {
    return call.header("accept").flatMap(AggregateChoice::of);
  }
}
