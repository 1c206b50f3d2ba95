package dev.keelson.acceptance.install;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The pod tests of {@code PodsIT} with cgroup v2, systemd and current containerd: {@code ./dev test --machines}. */
@Tag("machines")
final class GuestPodsIT {
  private GuestNode node;

  @BeforeEach
  void install() {
    Site.assumePossible();
    node = new GuestNode();
    node.install();
  }

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
    }
  }

  @TestFactory
  Stream<DynamicTest> with_containerd_1_7() throws IOException {
    return podTests("1.7.");
  }

  @TestFactory
  Stream<DynamicTest> with_containerd_2() throws IOException {
    node.shell().succeeds("dpkg --install /opt/unstable/containerd_*.deb");
    return podTests("2.");
  }

  private Stream<DynamicTest> podTests(String version) throws IOException {
    node.join();
    node.kubectl().untilContains("containerd://" + version, "kubectl get nodes -o wide");
    return node.manifests().testsOneAtATime();
  }
}
