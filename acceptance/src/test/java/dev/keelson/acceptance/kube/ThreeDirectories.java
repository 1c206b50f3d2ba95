package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The manifests directories of three servers, which differ. The steps run while a test removes the third server. */
final class ThreeDirectories {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final String MAPS = "/api/v1/namespaces/default/configmaps/";

  private final List<ApiProcess> servers;
  private final Curl api;

  ThreeDirectories(List<ApiProcess> servers) throws IOException {
    this.servers = servers;
    this.api = new Curl(servers.getFirst());
    for (int i = 0; i < servers.size(); i++) {
      write(i, "all", "same");
      write(i, "differs", "from-m" + (i + 1));
    }
    write(2, "third", "only");
    Files.writeString(servers.getFirst().manifests().resolve("broken.yaml"), "kind: [");
  }

  /** A later server's files are newer. */
  private void write(int server, String name, String value) throws IOException {
    var directory = Files.createDirectories(servers.get(server).manifests());
    var draft = Files.writeString(directory.resolve(".draft"),
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {v: " + value + "}}");
    Files.move(Files.setLastModifiedTime(draft, FileTime.fromMillis(server)), directory.resolve(name + ".yaml"));
  }

  void assertApplied(Supplier<String> status) {
    await("differs", "200", "from-m3");
    Await.until("the status has every file", LIMIT, servers.getFirst()::log, () -> {
      var text = status.get();
      for (var line : List.of("all.yaml (m1, m2, m3): applied 1 object", "third.yaml (m3): applied 1 object",
          "broken.yaml (m1): failed: ", "differs.yaml (m1): conflict: the file differs between m1 and m3")) {
        assertTrue(text.contains("\n  " + line), text);
      }
      Curl.expect("200", "broken.yaml, line 1: invalid YAML", api.master("GET",
          "/api/v1/namespaces/kube-system/events?fieldSelector=involvedObject.kind=Manifest,reason=ApplyFailed", ""));
      return true;
    });
  }

  void assertPrunedWithoutTheThird() throws IOException {
    Files.delete(servers.get(0).manifests().resolve("all.yaml"));
    Files.delete(servers.get(1).manifests().resolve("all.yaml"));
    await("all", "404", "NotFound");
    await("third", "200", "only");
  }

  private void await(String name, String code, String part) {
    Await.until("the ConfigMap " + name + " has " + part, LIMIT, servers.getFirst()::log, () -> {
      Curl.expect(code, part, api.master("GET", MAPS + name, ""));
      return true;
    });
  }
}
