package dev.keelson.acceptance.agents;

import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.SideBySide;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** CSI volumes, with drivers that run as pods. The pods of all cases start together. */
abstract class StorageCases {
  private final ThreeNodes nodes;

  StorageCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @TestFactory
  Stream<DynamicTest> csi_volumes_work() throws IOException {
    var cases = SampleStorage.MANIFESTS.resolve("cases");
    var storage = new SampleStorage(nodes, List.of("node1", "node2", "node3"));
    nodes.succeeds(storage.command("kubectl create -f " + cases));
    try (var files = Files.list(cases)) {
      var tests = SideBySide.tests(files.sorted().toList(), manifest -> Expectation.in(manifest)
          .forEach(expected -> nodes.await(expected.withCommand(storage.command(expected.command())))));
      return Stream.concat(tests, Stream.of(DynamicTest.dynamicTest("nothing is left behind", storage::close)));
    }
  }
}
