package dev.keelson.orchestrator.admission.plugin.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import java.util.Locale;

/**
 * Restricts a node to its own ResourceSlices and pools. Devices are identified by driver, pool and name, so a slice in
 * another node's pool would describe that node's devices.
 */
final class NodeSlices {
  private NodeSlices() {}

  /** The node name and the pool of a slice are immutable, so the stored one decides where there is one. */
  static void check(Review review, String node, Lookup lookup) {
    var spec = review.old().or(review::object).orElseThrow().path("spec");
    if (!spec.path("nodeName").asText().equals(node)) {
      throw review.forbidden("can only " + review.operation().name().toLowerCase(Locale.ROOT)
          + " ResourceSlice with the same NodeName as the requesting node");
    }
    if (review.operation() != Operation.DELETE && isInForeignPool(spec, node, lookup)) {
      throw review.forbidden(("node \"%s\" cannot publish devices in the pool \"%s\", which belongs to other nodes;"
          + " name the pool after the node").formatted(node, spec.at("/pool/name").asText()));
    }
  }

  /** A pool that is named after a node is reserved for it, also while its driver has published nothing. */
  private static boolean isInForeignPool(JsonNode spec, String node, Lookup lookup) {
    var pool = spec.at("/pool/name");
    var prefix = pool.asText().split("/", 2)[0];
    if (prefix.equals(node)) {
      return false;
    }
    return lookup.sureView("", "nodes", "", prefix).isPresent()
        || lookup.views("resource.k8s.io", "resourceslices", "").stream().map(slice -> slice.path("spec"))
            .anyMatch(other -> other.path("driver").equals(spec.path("driver")) && other.at("/pool/name").equals(pool)
                && !other.path("nodeName").asText().equals(node));
  }
}
