package dev.keelson.acceptance.install;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The manifests of {@code PodsIT} whose results come from cgroups, with cgroup v2, systemd and containerd 2. */
@Tag("machines")
final class GuestPodsIT {
  private GuestNode node;

  @BeforeEach
  void install() {
    Site.assumePossible();
    node = new GuestNode();
    node.install("dpkg --install /opt/unstable/containerd_*.deb");
    node.join();
    node.kubectl().untilContains("containerd://2.", "kubectl get nodes -o wide");
  }

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
    }
  }

  @TestFactory
  Stream<DynamicTest> pods_are_limited_measured_and_resized() {
    return node.manifests()
        .testsOneAtATime("environment.yaml", "inside.yaml", "observed.yaml", "resize.yaml", "trouble.yaml");
  }
}
