package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpNumber;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.List;

/** Keeps a node from claiming pod addresses of another node: the agents route by {@code spec.podCIDRs}. */
final class PodRanges {
  private PodRanges() {}

  static void check(Review review, String node, Lookup lookup) {
    var claimed = review.object(Node.TYPE).map(PodRanges::ranges).orElse(List.of());
    if (claimed.isEmpty() || claimed.equals(review.old(Node.TYPE).map(PodRanges::ranges).orElse(List.of()))) {
      return;
    }
    if (claimed.size() > 2) {
      throw review.forbidden("node \"" + node + "\" may have at most one pod CIDR for each IP family");
    }
    for (var other : lookup.list(Node.TYPE, "")) {
      if (other.name().equals(node)) {
        continue;
      }
      for (var taken : ranges(other)) {
        claimed.stream().filter(range -> overlap(range, taken)).findFirst().ifPresent(range -> {
          throw review.forbidden("node \"%s\" is not allowed to use the pod CIDR %s, which overlaps %s of node \"%s\""
              .formatted(node, range, taken, other.name()));
        });
      }
    }
  }

  /** Malformed ranges are left to validation. */
  private static List<String> ranges(Node node) {
    return node.spec().podCIDRs().stream().filter(range -> IpSyntax.cidrErrors(range).isEmpty()).toList();
  }

  private static boolean overlap(String one, String other) {
    var first = address(one);
    var second = address(other);
    int length = Math.min(length(one), length(other));
    return first.bits() == second.bits() && length <= first.bits()
        && first.network(length).equals(second.network(length));
  }

  private static IpNumber address(String range) {
    return IpNumber.of(range.substring(0, range.indexOf('/')));
  }

  private static int length(String range) {
    return Integer.parseInt(range.substring(range.indexOf('/') + 1));
  }
}
