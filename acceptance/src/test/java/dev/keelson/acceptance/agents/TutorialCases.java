package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.keelson.acceptance.transcript.Transcript;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Plays docs/start/tutorials.md in {@code keelson lab}, which restarts the nodes with its own flags. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TutorialCases {
  static final Path FILES = Path.of("src", "test", "resources", "tutorials");

  private static final String LAB =
      "env KEELSON_JAVA_HOME=" + System.getProperty("java.home") + " dist/target/keelson/bin/keelson lab";

  /** The tutorials use the namespace default. Pods of other tests would also all start again with the nodes. */
  static final String CLEAR = "kubectl delete deployments,statefulsets,daemonsets,cronjobs,jobs,pods --all"
      + " --cascade=foreground --grace-period=1 && kubectl delete networkpolicies --all"
      + " && kubectl delete services --field-selector metadata.name!=kubernetes";

  /** The hub has no route to the outside. With this address, it answers the pings of the tutorials itself. */
  private static final String PING_TARGET =
      "ip -n $(ip -o route show $KEELSON_NETWORK.0.0/24 | cut -d' ' -f3)-hub address replace 8.8.8.8/32 dev lo";

  private final ThreeNodes nodes;

  TutorialCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Order(0)
  @Test
  void the_lab_shadows_nothing_outside_its_shell() {
    nodes.succeeds(CLEAR + " && " + LAB + " -- true");
    var kubeconfig = nodes.succeeds("sha256sum $KUBECONFIG");
    assertEquals("other\n", nodes.succeeds(LAB + " --no-start -- sh -c 'kubectl config set-context other >&2"
        + " && kubectl config use-context other >&2 && kubectl config current-context'"));
    assertEquals(kubeconfig, nodes.succeeds("sha256sum $KUBECONFIG"));
    var firstInPath = " 'basename ${PATH%%:*}'";
    assertEquals("node-bin\n", nodes.succeeds(LAB + " --no-start -- minikube ssh" + firstInPath));
    assertEquals(nodes.succeeds("sh -c" + firstInPath), nodes.succeeds("./dev node 1 sh -c" + firstInPath));
  }

  @Order(1)
  @TestFactory
  Stream<DynamicTest> containers_and_kubernetes(@TempDir Path directory) {
    assumeTrue(nodes.run("PATH=$PATH:/usr/sbin:/sbin; type -P dockerd && type -P brctl && type -P ping").exit() == 0,
        "docker.io, bridge-utils or iputils-ping is not installed");
    return play("000-introduction.txt", directory, "");
  }

  @Order(2)
  @TestFactory
  Stream<DynamicTest> notes_on_kubernetes(@TempDir Path directory) {
    return play("002-notes.txt", directory, "");
  }

  @Order(3)
  @TestFactory
  Stream<DynamicTest> kubernetes_for_beginners(@TempDir Path directory) {
    return play("003-beginners.txt", directory, "");
  }

  /** The tutorial downloads its manifest. A server on loopback has ours. */
  @Order(4)
  @TestFactory
  Stream<DynamicTest> resource_limits_and_a_shop(@TempDir Path directory) {
    HttpServer server = SimpleFileServer.createFileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Path.of(nodes.succeeds("realpath examples/shop").strip()), SimpleFileServer.OutputLevel.NONE);
    server.start();
    return play("004-limits.txt", directory, "DEMO=http://127.0.0.1:" + server.getAddress().getPort() + "/shop.yaml")
        .onClose(() -> server.stop(0));
  }

  private Stream<DynamicTest> play(String file, Path directory, String variables) {
    nodes.succeeds(CLEAR + " && " + LAB + " -- true && " + PING_TARGET);
    var player = new TutorialPlayer(place -> nodes.shell("CHECKOUT=$PWD " + variables + " exec " + LAB + " --no-start"
        + switch (place) {
          case TutorialPlayer.IN_NODE -> " -- minikube ssh";
          case TutorialPlayer.IN_ETCD -> " -- minikube ssh docker exec -i etcd /bin/sh";
          default -> "";
        }), directory);
    return Transcript.read(FILES.resolve(file)).sections().stream()
        .map(section -> DynamicTest.dynamicTest(section.title(), () -> player.play(section))).onClose(player::close);
  }
}
