package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.Transport;
import java.util.HashMap;
import java.util.Map;

/** Repeats the response to a read until its resource is written. For one thread that is the only writer. */
final class CachedReads implements Transport {
  private final Transport api;
  private final Map<String, Map<String, Response>> byResource = new HashMap<>();

  CachedReads(Transport api) {
    this.api = api;
  }

  @Override
  public Response send(Request request) {
    var segments = request.target().replace('?', '/').split("/", -1);
    boolean isNamespaced = request.target().matches("/api/v1/namespaces/[^/?]+/.*");
    var answers = byResource.computeIfAbsent(segments[isNamespaced ? 5 : 3], _ -> new HashMap<>());
    if (request.method().equals("GET")) {
      return answers.computeIfAbsent(request.target(), _ -> api.send(request));
    }
    answers.clear();
    return api.send(request);
  }

  @Override
  public StreamingResponse open(Request request) {
    return api.open(request);
  }
}
