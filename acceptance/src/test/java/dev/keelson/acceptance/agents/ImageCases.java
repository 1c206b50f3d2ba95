package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.install.Packages;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images that reach the nodes as archives. */
abstract class ImageCases {
  private static final String IMAGES = "dist/target/keelson/bin/keelson images ";
  private static final String LATEST = "loaded.test/greeter:latest";
  private static final String TAGGED = "loaded.test/greeter:1";
  private static final String ETCD = "kubectl -n etcd-image ";

  private final ThreeNodes nodes;

  ImageCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void every_node_runs_a_loaded_image_and_then_its_replacement(@TempDir Path directory) throws IOException {
    try {
      assertEquals(
          "loaded " + TAGGED + " into node1, node2, node3\nloaded " + LATEST + " into node1, node2, node3\n",
          nodes.succeeds(IMAGES + "load " + greeter("first", directory)));
      assertGreeting("first");

      nodes.succeeds("gzip <" + greeter("second", directory) + " | " + IMAGES + "load -");
      assertGreeting("second");
      assertTrue(nodes.succeeds(IMAGES).contains("greeter:1\n"));
    } finally {
      nodes.run("kubectl delete pods -l app=greeter --wait=false; " + IMAGES + "remove " + TAGGED + " " + LATEST);
    }
    assertFalse(nodes.succeeds(IMAGES).contains("greeter"));
  }

  private static Path greeter(String greeting, Path directory) throws IOException {
    try (var scratch = ScratchDirectory.temporary()) {
      var root = RootDirectory.debian().busybox(HostPrograms.program("busybox").orElseThrow())
          .text("/greeting", RootDirectory.FILE_MODE, greeting);
      var image = new ImageSettings().cmd("cat", "/greeting").build(List.of(root.toLayer(scratch)), scratch);
      var archive = directory.resolve(greeting + ".tar");
      ArchiveWriter.write(Map.of(ImageName.of(LATEST), image, ImageName.of(TAGGED), image), archive);
      return archive;
    }
  }

  /** With each pull policy, on another node. */
  private void assertGreeting(String greeting) {
    var run = "kubectl run " + greeting + "-%d --labels=app=greeter --restart=Never --image=%s --image-pull-policy=%s"
        + " --overrides='{\"spec\": {\"nodeName\": \"node%1$d\"}}'";
    nodes.succeeds(String.join(" && ", run.formatted(1, LATEST, "Always"), run.formatted(2, TAGGED, "IfNotPresent"),
        run.formatted(3, LATEST, "Never")));
    List.of(1, 2, 3).forEach(node -> nodes.until(greeting, "kubectl logs " + greeting + "-" + node));
  }

  @Test
  void three_members_of_the_etcd_image_keep_their_data_when_a_pod_is_deleted() {
    var image = nodes.succeeds(IMAGES + "load " + Packages.etcdImage()).split(" ", 3)[1];
    try {
      nodes.succeeds("sed 's,image: IMAGE,image: " + image + ",' acceptance/src/test/resources/images/etcd.yaml"
          + " | kubectl apply -f -");
      nodes.until("3", ETCD + "get statefulset etcd -o jsonpath='{.status.readyReplicas}'");
      nodes.until("OK", ETCD + "exec etcd-0 -- etcdctl put colour blue");
      nodes.until("blue", ETCD + "exec etcd-1 -- etcdctl get colour --print-value-only");

      var uid = ETCD + "get pod etcd-1 -o jsonpath='{.metadata.uid}'";
      var before = nodes.succeeds(uid);
      nodes.succeeds(ETCD + "delete pod etcd-1");
      nodes.until("blue", ETCD + "exec etcd-1 -- etcdctl get colour --print-value-only --consistency=s");
      assertNotEquals(before, nodes.succeeds(uid));

      // These need Java and the jars of etcdctl and etcdutl, unlike put and get.
      nodes.untilContains("\"totalKey\"", ETCD + "exec etcd-2 -- sh -c"
          + " 'etcdctl snapshot save /data/backup.db && etcdutl snapshot status /data/backup.db -w json'");
    } finally {
      nodes.run("kubectl delete namespace etcd-image --wait=false; " + IMAGES + "remove " + image);
    }
  }
}
