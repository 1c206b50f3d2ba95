package dev.keelson.orchestrator.discovery;

import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether an Accept header requests the aggregated document. */
final class AggregateChoice {
  private AggregateChoice() {}

  /** Returns {@code v2} or {@code v2beta1} if the first media type in the header is the aggregated document. */
  static Optional<String> of(String accept) {
    return Stream.of(accept.split(",", -1)).map(AggregateChoice::version).findFirst().flatMap(version -> version);
  }

  private static Optional<String> version(String clause) {
    var parameters = Stream.of(clause.split(";", -1)).map(String::strip).toList();
    if (!parameters.contains("g=apidiscovery.k8s.io") || !parameters.contains("as=APIGroupDiscoveryList")) {
      return Optional.empty();
    }
    return Stream.of("v2", "v2beta1").filter(version -> parameters.contains("v=" + version)).findFirst();
  }
}
