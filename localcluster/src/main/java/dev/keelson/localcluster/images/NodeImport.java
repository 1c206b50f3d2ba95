package dev.keelson.localcluster.images;

import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.ImageReport;
import dev.keelson.orchestrator.client.files.SharedImage;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Map;

/** The state of one shared image on one node, from the node's report. */
record NodeImport(String node, State state, String cause) {
  enum State {
    IMPORTED,
    FAILED,
    IMPORTING,
    /** The node is up, but has not reported on this version of the catalog. */
    SILENT,
    DOWN,
    OTHER_ARCHITECTURE
  }

  static NodeImport of(Node node, String image, FileCatalog.Snapshot catalog) {
    var architecture = node.status().nodeInfo().architecture();
    if (SharedImage.in(catalog).stream()
        .noneMatch(each -> each.name().equals(image) && each.architecture().equals(architecture))) {
      return new NodeImport(node.name(), State.OTHER_ARCHITECTURE, architecture.replaceAll("\\W", "?"));
    }
    var report = ImageReport.of(node).orElse(new ImageReport("", true, Map.of()));
    if (report.done() && report.version().equals(catalog.version())) {
      var cause = report.failures().getOrDefault(image, "");
      return new NodeImport(node.name(), cause.isEmpty() ? State.IMPORTED : State.FAILED, cause);
    }
    // A node that is not Ready may be waiting for this very image, such as that of its network plugin.
    boolean isUp = NodeConditions.isReporting(node);
    return new NodeImport(node.name(), !isUp ? State.DOWN : report.done() ? State.SILENT : State.IMPORTING, "");
  }

  String describe(String image) {
    return node + switch (state) {
      case IMPORTED -> " has " + image;
      case FAILED -> " could not import " + image + " (" + cause + ")";
      case IMPORTING -> " is still importing " + image;
      case SILENT -> " has not begun to import " + image + ": start its agent, or upgrade it if it is of release 0.1.0";
      case DOWN -> " is down, and will import " + image + " when it returns";
      case OTHER_ARCHITECTURE -> " cannot run " + image + ": also load the image for linux/" + cause;
    };
  }
}
