package dev.keelson.agent.csi;

import dev.keelson.agent.csi.proto.NodeGetInfoRequest;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.orchestrator.types.storage.v1.CSINodeDriver;
import java.util.Map;
import java.util.TreeSet;

/**
 * A driver's response to NodeGetInfo.
 *
 * @param volumesMax how many of its volumes can be attached; zero if there is no limit
 * @param topology labels for the node
 */
record DriverInfo(String name, String nodeId, long volumesMax, Map<String, String> topology) {
  static DriverInfo query(String name, DriverClient client) throws CsiFailure {
    var info = client.call(NodeGrpc.getNodeGetInfoMethod(), NodeGetInfoRequest.getDefaultInstance());
    if (info.getNodeId().isEmpty()) {
      throw new CsiFailure("the response has no node ID");
    }
    return new DriverInfo(
        name, info.getNodeId(), info.getMaxVolumesPerNode(), Map.copyOf(info.getAccessibleTopology().getSegmentsMap()));
  }

  /** Returns the driver's item in a CSINode's {@code spec.drivers}. */
  CSINodeDriver entry() {
    var entry = CSINodeDriver.empty().setName(name).setNodeID(nodeId);
    new TreeSet<>(topology.keySet()).forEach(key -> entry.editTopologyKeys().add(key));
    if (volumesMax > 0) {
      entry.editAllocatable().setCount((int) Math.min(volumesMax, Integer.MAX_VALUE));
    }
    return entry;
  }
}
