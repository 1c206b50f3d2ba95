package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Scripts.quote;

import dev.keelson.images.product.TutorialEtcdImage;
import dev.keelson.localcluster.plan.Step.Write;
import java.nio.file.Path;
import java.util.List;

/** Writes the {@code crictl} and {@code docker} wrappers that tutorials expect in a node. */
final class NodePrograms {
  private NodePrograms() {}

  static List<Step> write(Layout layout, Host host, Path bin) {
    return List.of(Write.program(bin.resolve("crictl"), crictl(host)),
        Write.program(bin.resolve("docker"), docker(layout, host, Path.of("/run"), Path.of("/var/log/docker.log"))));
  }

  /** The machine's /etc/crictl.yaml is visible in a node, and may name the machine's runtime. */
  private static String crictl(Host host) {
    return """
        #!/bin/sh
        export CONTAINER_RUNTIME_ENDPOINT=unix:///run/keelson/containerd/containerd.sock
        exec %s crictl "$@"
        """.formatted(quote(host.product().program()));
  }

  /** The daemon pulls as the agent's containerd does: from the local registry, or else through the proxy. */
  static String docker(Layout layout, Host host, Path run, Path log) {
    var ipv4 = layout.ipv4();
    var mirror = layout.hasDockerRegistry() ? ipv4.hub() + ":5000" : ipv4.machine() + ":" + layout.registryPort();
    return """
        #!/bin/sh
        keelson=%s cluster=%s run=%s log=%s
        mirror=%s proxy=%s no_proxy_for=%s etcd_image=%s
        """.formatted(quote(host.product().program()), quote(layout.directory()), quote(run), quote(log), mirror,
        ipv4.machine() + ":" + layout.proxyPort(), String.join(",", ipv4.nodeCidr(), ipv4.pods(), ipv4.services()),
        TutorialEtcdImage.NAME) + Scripts.text("docker.sh").substring("#!/bin/sh\n".length());
  }
}
