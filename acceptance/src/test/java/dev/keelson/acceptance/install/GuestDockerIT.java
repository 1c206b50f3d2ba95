package dev.keelson.acceptance.install;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node image on Debian 13, which has cgroup v2, AppArmor and a kernel with modules. */
@Tag("machines")
final class GuestDockerIT {
  @Test
  void one_container_serves_a_page_and_limits_its_pods() {
    Site.assumePossible();
    try (var site = GuestNode.newSite()) {
      var host = new DockerHost(site,
          "rm -f /etc/resolv.conf; echo 'nameserver 10.0.0.254' >/etc/resolv.conf; systemctl start docker");
      // Emulated, C2 costs far more than it saves.
      host.shell().succeeds(host.commands("Start one machine")
          .replace("docker run", "docker run -e KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=1"));
      // The guest's one processor is busy until then.
      host.awaitReadyNodes(1);
      host.play("Run an application");
      host.awaitPage();
      host.assertLimitsPods("/sys/fs/cgroup", "memory.max");
    }
  }
}
