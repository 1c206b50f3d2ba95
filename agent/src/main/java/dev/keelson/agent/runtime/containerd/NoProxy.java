package dev.keelson.agent.runtime.containerd;

import dev.keelson.orchestrator.value.IpNumber;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The hosts that bypass containerd's HTTP proxy. CNI plugins inherit its variables, and some call the API. */
public record NoProxy(List<String> hosts) {
  /** The host bits of the smallest Service range that has a tenth address. */
  private static final int BLOCK_BITS = 4;

  /**
   * Lists the node's addresses and the block around the DNS address. The Service range is unknown while no server
   * responds, but the API has its first address and DNS by default its tenth, so both are in that block.
   *
   * @param dns the address of cluster DNS; empty for none
   */
  public static NoProxy of(List<String> nodeAddresses, String dns) {
    var hosts = new ArrayList<>(nodeAddresses);
    if (IpSyntax.parse(dns).isPresent()) {
      var address = IpNumber.of(dns);
      int length = address.bits() - BLOCK_BITS;
      hosts.add(address.network(length) + "/" + length);
    }
    return new NoProxy(List.copyOf(hosts));
  }

  void addTo(Map<String, String> variables) {
    if (first(variables, "HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy").isPresent()) {
      var given = first(variables, "NO_PROXY", "no_proxy"); // in Go's order
      variables.put("NO_PROXY", given.map(text -> text + ",").orElse("") + String.join(",", hosts));
    }
  }

  private static Optional<String> first(Map<String, String> variables, String... names) {
    return Stream.of(names).map(name -> variables.getOrDefault(name, "")).filter(text -> !text.isEmpty()).findFirst();
  }
}
