package dev.keelson.setup.config;

import dev.keelson.base.Spelling;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the key that was probably meant. */
final class Suggestion {
  /** The keys for the names that k3s, kubeadm and the kubelet use. */
  private static final Map<String, String> OTHER_NAMES = Map.of(
      "token", Keys.JOIN,
      "service-cidr", "service-cluster-ip-range",
      "pod-network-cidr", "cluster-cidr",
      "flannel-backend", "pod-network",
      "https-listen-port", "secure-port",
      "hostname-override", "node-name",
      "container-runtime-endpoint", "runtime-endpoint");

  private Suggestion() {}

  /** Returns a similar key or section, if there is one. */
  static Optional<String> forKey(String unknown) {
    var names = Arrays.stream(Program.values()).flatMap(program ->
        Stream.concat(Stream.of(program.command()), Keys.of(program).stream().map(Key::name))).toList();
    return Optional.ofNullable(OTHER_NAMES.get(unknown)).or(() -> Spelling.nearest(unknown, names));
  }
}
