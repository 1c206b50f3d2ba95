package dev.keelson.orchestrator.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
  /** How the condition Ready begins if the runtime has no CNI configuration and nothing else is wrong. */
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

    /** As in the flag and the annotation. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The settings in a node's annotations. An unknown mode counts as the default; see {@link #unknownMode}. */
  public static ClusterNetwork of(JsonNode node) {
    return new ClusterNetwork(Mode.parse(annotation(node, MODE)).orElse(Mode.AUTO),
        !annotation(node, NO_POLICY).equals("true"), !annotation(node, NO_PROXY).equals("true"),
        !annotation(node, NO_DNS).equals("true"));
  }

  /** Whether the node would be Ready if the user had installed a pod network. */
  public static boolean awaitsPlugin(JsonNode node) {
    return of(node).mode() == Mode.NONE && node.at("/status/conditions").valueStream().anyMatch(condition ->
        condition.path("type").asText().equals("Ready") && condition.path("message").asText().startsWith(NO_PLUGIN));
  }

  /** The mode that the node's annotation names, if this version does not have it. */
  public static Optional<String> unknownMode(JsonNode node) {
    return Optional.of(annotation(node, MODE)).filter(text -> !text.isEmpty() && Mode.parse(text).isEmpty());
  }

  private static String annotation(JsonNode node, String name) {
    return node.path("metadata").path("annotations").path(name).asText("");
  }

  /** The entries of a patch that gives the node these settings; empty if it has them. */
  public ObjectNode changedAnnotations(JsonNode node) {
    var changes = JsonNodeFactory.instance.objectNode().put(MODE, mode == Mode.AUTO ? null : mode.text())
        .put(NO_POLICY, networkPolicy ? null : "true").put(NO_PROXY, serviceProxy ? null : "true")
        .put(NO_DNS, dns ? null : "true");
    return changes.retain(Stream.of(MODE, NO_POLICY, NO_PROXY, NO_DNS)
        .filter(name -> !changes.path(name).asText("").equals(annotation(node, name))).toList());
  }
}
