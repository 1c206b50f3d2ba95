package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.NamespacePhase;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSpec;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The defaults of the core group. */
public final class CoreDefaults {
  private CoreDefaults() {}

  public static void replicationController(ReplicationController controller) {
    var spec = controller.editSpec();
    spec.setReplicasIfUnset(1);
    PodDefaults.template(spec.template());
    var labels = spec.template().metadata().labels();
    if (!labels.isEmpty()) {
      if (spec.selector().isEmpty()) {
        spec.setSelector(labels);
      }
      if (controller.metadata().labels().isEmpty()) {
        controller.editMetadata().setLabels(labels);
      }
    }
  }

  public static void endpoints(Endpoints endpoints) {
    for (var subset : endpoints.subsets()) {
      subset.ports().forEach(port -> port.setProtocolIfUnset(Protocol.TCP));
    }
  }

  /** Defaults the type, and moves the write-only {@code stringData} into {@code data}. */
  public static void secret(Secret secret) {
    secret.setTypeIfUnset("Opaque");
    if (secret.hasStringData()) {
      var data = secret.editData().texts(); // the value that is replaced need not be decoded
      secret.stringData().forEach((key, text) ->
          data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
    }
    secret.removeStringData();
  }

  public static void namespace(Namespace namespace) {
    var metadata = namespace.editMetadata();
    if (!metadata.name().isEmpty()) {
      metadata.editLabels().put("kubernetes.io/metadata.name", metadata.name());
    }
    namespace.editStatus().setPhaseIfUnset(NamespacePhase.ACTIVE);
  }

  /** Keeps {@code podCIDR} equal to the first of {@code podCIDRs}. If they differ, {@code podCIDR} wins. */
  private static void syncPodCidrs(NodeSpec spec) {
    var single = spec.podCIDR();
    var first = spec.podCIDRs().isEmpty() ? "" : spec.podCIDRs().getFirst();
    if (single.isEmpty() && !first.isEmpty()) {
      spec.setPodCIDR(first);
    } else if (!single.equals(first)) {
      spec.setPodCIDRs(List.of(single));
    }
  }

  public static void node(Node node) {
    syncPodCidrs(node.spec());
    var status = node.status();
    ResourceDefaults.round(status.capacity());
    ResourceDefaults.round(status.allocatable());
    if (status.hasCapacity() && !status.hasAllocatable()) {
      status.setAllocatable(status.capacity());
    }
  }

  public static void limitRange(LimitRange range) {
    for (var limit : range.spec().limits()) {
      List.of(limit.max(), limit.min(), limit.defaultValue(), limit.defaultRequest(), limit.maxLimitRequestRatio())
          .forEach(ResourceDefaults::round);
      if (limit.type().equals("Container")) {
        ResourceDefaults.addMissing(limit.editDefault(), limit.max());
        ResourceDefaults.addMissing(limit.editDefaultRequest(), limit.defaultValue());
        ResourceDefaults.addMissing(limit.editDefaultRequest(), limit.min());
      }
    }
  }

  public static void quota(ResourceQuota quota) {
    List.of(quota.spec().hard(), quota.status().hard(), quota.status().used()).forEach(ResourceDefaults::round);
  }
}
