package dev.keelson.setup.config;

import dev.keelson.agent.eviction.Threshold;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.OptionalComponent;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Optional;

/** Validates values that the programs would reject only late in their start, when file and line are unknown. */
public final class ValueRules {
  private static final int PORT_MAX = 65535;

  private ValueRules() {}

  /** Returns a remedy for the first invalid item; empty if all are valid. */
  public static Optional<String> remedy(Key key, List<String> items) {
    return items.stream().map(item -> remedy(key, item)).flatMap(Optional::stream).findFirst();
  }

  private static Optional<String> remedy(Key key, String item) {
    if (key.form() == Key.Form.MAP && item.indexOf('=') <= 0) {
      return Optional.of("write each item as name=value");
    }
    return switch (key.name()) {
      case "advertise-address", "bind-address", "node-ip", "node-external-ip" -> address(item);
      case "cluster-dns" -> item.isEmpty() ? Optional.empty() : address(item);
      case "cluster-cidr", "service-cluster-ip-range" ->
          unless(IpSyntax.cidrErrors(item).isEmpty(), "give a range in CIDR notation, such as 10.96.0.0/12");
      case "pod-network" -> unless(ClusterNetwork.Mode.parse(item).isPresent(), "use " + ClusterNetwork.Mode.CHOICES);
      case "disable" -> unless(item.isEmpty() || OptionalComponent.parse(item).isPresent(),
          "use " + OptionalComponent.CHOICES);
      case "port", "secure-port" -> unless(isPort(item), "give a port from 1 to " + PORT_MAX);
      case "service-node-port-range" -> unless(isPortRange(item), "give a range of ports, such as 30000-32767");
      case "node-name" -> unless(isNodeName(item),
          "use at most 63 lowercase letters, digits, '-' and '.', with a letter or digit at both ends");
      case "node-labels" -> label(item.substring(0, item.indexOf('=')), item.substring(item.indexOf('=') + 1));
      case "system-reserved" -> quantity(item.substring(item.indexOf('=') + 1));
      case "eviction-hard", "eviction-soft" -> threshold(item);
      default -> Optional.empty();
    };
  }

  /** The name is also the value of the label kubernetes.io/hostname, which limits its length. */
  public static boolean isNodeName(String name) {
    return Names.subdomainErrors(name).isEmpty() && Labels.valueErrors(name).isEmpty();
  }

  private static Optional<String> address(String text) {
    return unless(IpSyntax.parse(text).isPresent(), "give an IP address, such as 10.0.0.7");
  }

  private static boolean isPort(String text) {
    return text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= PORT_MAX;
  }

  private static boolean isPortRange(String text) {
    var ends = text.split("-", -1);
    return ends.length == 2 && isPort(ends[0]) && isPort(ends[1])
        && Integer.parseInt(ends[0]) <= Integer.parseInt(ends[1]);
  }

  private static Optional<String> label(String name, String value) {
    return unless(Labels.keyErrors(name).isEmpty() && Labels.valueErrors(value).isEmpty(),
        "a label's name and value have at most"
        + " 63 letters, digits, '-', '_' and '.', and the name may have a prefix such as example.com/");
  }

  private static Optional<String> quantity(String text) {
    try {
      var _ = Quantity.parse(text);
      return Optional.empty();
    } catch (InvalidValue invalid) {
      return Optional.of("give amounts such as cpu=500m,memory=1Gi");
    }
  }

  private static Optional<String> threshold(String text) {
    try {
      var _ = Threshold.parse(text);
      return Optional.empty();
    } catch (IllegalArgumentException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()));
    }
  }

  private static Optional<String> unless(boolean valid, String remedy) {
    return valid ? Optional.empty() : Optional.of(remedy);
  }
}
