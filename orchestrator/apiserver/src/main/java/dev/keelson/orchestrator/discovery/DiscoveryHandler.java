package dev.keelson.orchestrator.discovery;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the discovery documents, rebuilt on the first request after the resources have changed. Thread-safe. */
public final class DiscoveryHandler {
  private final Supplier<Registry> registry;
  private final Supplier<List<AggregatedVersion>> others;
  private final String serverAddress;
  private final AtomicReference<@Nullable DiscoveryDocuments> documents = new AtomicReference<>();

  /**
   * @param registry supplies the resources that this server serves
   * @param others supplies the group versions outside the registry, such as those of aggregated servers
   * @param serverAddress host and port, for clients inside the cluster
   */
  public DiscoveryHandler(
      Supplier<Registry> registry, Supplier<List<AggregatedVersion>> others, String serverAddress) {
    this.registry = registry;
    this.others = others;
    this.serverAddress = serverAddress;
  }

  private DiscoveryDocuments documents() {
    var now = registry.get();
    var otherVersions = others.get();
    var cached = documents.get();
    if (cached == null || cached.registry() != now || !cached.others().equals(otherVersions)) {
      cached = DiscoveryDocuments.of(now, otherVersions, serverAddress);
      documents.set(cached);
    }
    return cached;
  }

  public List<String> paths() {
    return documents().legacy().keySet().stream().sorted().toList();
  }

  /** Responds and returns true if the request is for a discovery document. */
  public boolean tryServe(ApiCall call) {
    var path = call.info().path().replaceAll("/+$", "");
    var all = documents();
    var document = all.legacy().get(path);
    if (document == null) {
      return false;
    }
    var aggregate = aggregatedVersion(call.http()).map(version -> path + " " + version).map(all.aggregated()::get);
    if (aggregate.isPresent()) {
      aggregate.get().respond(call);
    } else {
      call.reply(200, document);
    }
    return true;
  }

  /** Returns the version of the aggregated document, if the client prefers that format. */
  private static Optional<String> aggregatedVersion(HttpCall call) {
    return call.header("accept").flatMap(accept -> requestedVersion(accept.split(",", -1)[0]));
  }

  /** Returns {@code v2} or {@code v2beta1} if the media type is that of the aggregated document. */
  private static Optional<String> requestedVersion(String mediaType) {
    var parameters = Stream.of(mediaType.split(";", -1)).map(String::strip).toList();
    if (!parameters.contains("g=apidiscovery.k8s.io") || !parameters.contains("as=APIGroupDiscoveryList")) {
      return Optional.empty();
    }
    return Stream.of("v2", "v2beta1").filter(version -> parameters.contains("v=" + version)).findFirst();
  }
}
