package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Images that are loaded once, on a server of a {@link NatCluster}. Each method builds on those before it. */
record SharedImageCases(Site site, NatCluster cluster) {
  private static final String IMAGE = "loaded.test/greeter:1";
  private static final String COPIES = "/var/lib/keelson/shared-files";
  private static final String ARCHIVES = "/var/lib/keelson-agent/shared-images";

  void loadAndReplace() throws IOException {
    var server = cluster.server();
    for (var greeting : List.of("first", "second")) {
      assertEquals("loaded " + IMAGE + " into m1, m2, m3\n", server.succeeds(load(greeting)));
      assertGreeting(2, greeting, greeting);
    }
    server.until("1", "ls -A " + COPIES + " | wc -l");
    server.succeeds("keelson images save " + IMAGE + " - | cmp - /mnt/second.tar");
    assertTrue(server.succeeds("keelson images").contains(IMAGE + "\n"));
  }

  void loadOnNode() throws IOException {
    assertEquals("loaded " + IMAGE + " into this node\n", site.machine(3).succeeds(load("own")));
    assertGreeting(3, "own", "own");
    assertGreeting(2, "neighbour", "second");
    cluster.server().succeeds("keelson images load /mnt/second.tar");
    assertGreeting(3, "again", "second");
  }

  /** The first server loses its copy before the node joins, so the image can only come from the later server. */
  void joinLater() {
    var copy = cluster.server().succeeds("ls " + COPIES).strip();
    var later = cluster.bootNew(4);
    cluster.joinServer(4);
    later.until(copy, "ls " + COPIES);
    cluster.server().succeeds("rm " + COPIES + "/" + copy);

    var _ = cluster.bootNew(5);
    cluster.moveBehindRouter(5);
    cluster.join(5);
    assertGreeting(5, "later", "second");
  }

  void remove() {
    assertEquals("removed " + IMAGE + "\n", site.machine(4).succeeds("keelson images remove " + IMAGE));
    site.machine(4).until("0", "ls -A " + COPIES + " | wc -l");
    site.machine(5).until("0", "ls -A " + ARCHIVES + " | wc -l");
    cluster.server().until("0", "keelson images | sed -n /greeter/p | wc -l");
    cluster.server().refuses("was not loaded", "keelson images remove " + IMAGE);
  }

  /** Builds an archive, and returns the command that loads it. */
  private String load(String greeting) throws IOException {
    try (var scratch = ScratchDirectory.temporary()) {
      // Enough for several pieces, even when compressed.
      var filler = new Random(1).longs(600_000).mapToObj(Long::toHexString).collect(Collectors.joining());
      var root = RootDirectory.debian().busybox(HostPrograms.program("busybox").orElseThrow())
          .text("/greeting", RootDirectory.FILE_MODE, greeting).text("/filler", RootDirectory.FILE_MODE, filler);
      var image = new ImageSettings().cmd("cat", "/greeting").build(List.of(root.toLayer(scratch)), scratch);
      ArchiveWriter.write(Map.of(ImageName.of(IMAGE), image), site.share().resolve(greeting + ".tar"));
      return "keelson images load /mnt/" + greeting + ".tar";
    }
  }

  private void assertGreeting(int machine, String pod, String greeting) {
    cluster.server().succeeds("kubectl run " + pod + " --restart=Never --image-pull-policy=Never --image=" + IMAGE
        + " --overrides='{\"spec\": {\"nodeName\": \"m" + machine + "\"}}'");
    cluster.server().until(greeting, "kubectl logs " + pod);
  }
}
