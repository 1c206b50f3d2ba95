package dev.keelson.orchestrator.audit.trail;

import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.serving.http.HttpCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes an event's {@code sourceIPs}. A client can forge all but the last, which is the peer's address. */
final class SourceAddresses {
  private SourceAddresses() {}

  static List<String> of(HttpCall http) {
    var addresses = new ArrayList<String>();
    for (var each : http.header("x-forwarded-for").orElse("").split(",", -1)) {
      parse(each).ifPresent(addresses::add);
    }
    http.header("x-real-ip").flatMap(SourceAddresses::parse).filter(real -> !addresses.contains(real))
        .ifPresent(addresses::add);
    var peer = IpSyntax.text(http.remoteAddress().getAddress());
    if (addresses.isEmpty() || !addresses.getLast().equals(peer)) {
      addresses.add(peer);
    }
    return addresses;
  }

  private static Optional<String> parse(String text) {
    return text.isBlank() ? Optional.empty() : IpSyntax.parse(text.strip()).map(IpSyntax::text);
  }
}
