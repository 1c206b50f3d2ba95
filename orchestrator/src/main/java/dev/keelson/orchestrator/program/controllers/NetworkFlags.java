package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.OptionalComponent;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags for the network of all nodes. */
final class NetworkFlags {
  @Option(names = "--pod-network", paramLabel = "MODE", defaultValue = "auto", converter = ModeConverter.class,
      description = "Pod network between nodes: direct (routes), vxlan, wireguard (encrypted), auto (direct"
          + " where a probe shows that it works, otherwise vxlan), or none for another CNI plugin (default:"
          + " ${DEFAULT-VALUE}).")
  String mode = "auto";

  @Option(names = "--disable-network-policy", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true", description = "Do not enforce network policies on nodes (default: ${DEFAULT-VALUE}).")
  boolean disableNetworkPolicy;

  @Option(names = "--disable-kube-proxy", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true", description = "Do not run the service proxy on nodes (default: ${DEFAULT-VALUE}).")
  boolean disableKubeProxy;

  @Option(names = "--disable", paramLabel = "PART", split = ",", converter = PartConverter.class,
      description = "Built-in parts to turn off on all nodes, separated by commas: " + OptionalComponent.CHOICES
          + " (default: none).")
  List<String> disabled = List.of();

  ClusterNetwork settings() {
    return new ClusterNetwork(ModeConverter.parse(mode), !disableNetworkPolicy, !disableKubeProxy,
        has(OptionalComponent.DNS));
  }

  boolean has(OptionalComponent part) {
    return !disabled.contains(part.text());
  }

  /** Normalizes a part's name, because servers compare the texts. An empty flag removes an inherited list. */
  static final class PartConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return text.isEmpty() ? text : OptionalComponent.parse(text).orElseThrow(() -> new TypeConversionException(
          "\"" + text + "\" cannot be disabled; use " + OptionalComponent.CHOICES + ". Add-ons, such as an ingress, run"
              + " only if they are enabled")).text();
    }
  }

  /** The value stays a text, because servers share it in that form. */
  static final class ModeConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return parse(text).text();
    }

    static ClusterNetwork.Mode parse(String text) {
      return ClusterNetwork.Mode.parse(text).orElseThrow(() -> new TypeConversionException(
          "\"" + text + "\" is not a pod network; use " + ClusterNetwork.Mode.CHOICES));
    }
  }
}
