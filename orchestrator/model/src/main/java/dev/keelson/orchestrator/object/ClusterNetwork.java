package dev.keelson.orchestrator.object;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.view.MapView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The network settings that all nodes of a cluster share. A controller writes them into the annotations of each node,
 * where its agent reads them. A default value has no annotation.
 *
 * @param networkPolicy whether agents enforce network policies
 * @param serviceProxy whether agents write the rules of services
 * @param dns whether agents serve cluster DNS
 */
public record ClusterNetwork(Mode mode, boolean networkPolicy, boolean serviceProxy, boolean dns) {
  public static final ClusterNetwork DEFAULT = new ClusterNetwork(Mode.AUTO, true, true, true);

  private static final String MODE = "keelson.dev/pod-network";
  private static final String NO_POLICY = "keelson.dev/disable-network-policy";
  private static final String NO_PROXY = "keelson.dev/disable-kube-proxy";
  private static final String NO_DNS = "keelson.dev/disable-dns";
  /** The start of the Ready condition's message if a missing CNI configuration is the only problem. */
  private static final String NO_PLUGIN = "container runtime network not ready";

  /** How packets travel between the pods of different nodes. */
  public enum Mode {
    /** Direct routes where they work, otherwise VXLAN. */
    AUTO,
    DIRECT,
    VXLAN,
    WIREGUARD,
    /** Another CNI plugin provides the pod network. */
    NONE;

    /** The values, for messages. */
    public static final String CHOICES = "auto, direct, vxlan, wireguard or none";

    public static Optional<Mode> parse(String text) {
      return Stream.of(values()).filter(mode -> mode.text().equals(text)).findFirst();
    }

    /** Returns the name used in the flag and the annotation. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The settings in a node's annotations. An unknown mode counts as the default; see {@link #unknownMode}. */
  public static ClusterNetwork of(Node node) {
    return new ClusterNetwork(Mode.parse(node.annotation(MODE)).orElse(Mode.AUTO),
        !node.annotation(NO_POLICY).equals("true"), !node.annotation(NO_PROXY).equals("true"),
        !node.annotation(NO_DNS).equals("true"));
  }

  /** Whether the node would be Ready if the user had installed a pod network. */
  public static boolean awaitsPlugin(Node node) {
    return of(node).mode() == Mode.NONE && node.status().conditions().stream().anyMatch(condition ->
        condition.type().equals("Ready") && condition.message().startsWith(NO_PLUGIN));
  }

  /** Whether there is NAT between two nodes, which the first one's mode cannot cross. */
  public static boolean isSeparatedByNat(Node node, Node other) {
    return !NodeIps.router(node).equals(NodeIps.router(other)) && switch (of(node).mode()) {
      case AUTO, DIRECT, VXLAN -> true;
      case WIREGUARD, NONE -> false;
    };
  }

  /** The mode that the node's annotation names, if this version does not have it. */
  public static Optional<String> unknownMode(Node node) {
    return Optional.of(node.annotation(MODE)).filter(text -> !text.isEmpty() && Mode.parse(text).isEmpty());
  }

  /** The entries of a patch that gives the node these settings; empty if it has them. */
  public MapView<String> changedAnnotations(Node node) {
    var changes = ObjectMeta.empty().editAnnotations();
    changes.put(MODE, mode == Mode.AUTO ? "" : mode.text());
    changes.put(NO_POLICY, networkPolicy ? "" : "true");
    changes.put(NO_PROXY, serviceProxy ? "" : "true");
    changes.put(NO_DNS, dns ? "" : "true");
    for (var name : List.copyOf(changes.keySet())) {
      if (changes.getOrZero(name).equals(node.annotation(name))) {
        changes.remove(name);
      } else if (changes.getOrZero(name).isEmpty()) {
        changes.putNull(name);
      }
    }
    return changes;
  }
}
