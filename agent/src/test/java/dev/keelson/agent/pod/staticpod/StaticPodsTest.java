package dev.keelson.agent.pod.staticpod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files come, change and go; a node that the test plays runs what it is told. */
final class StaticPodsTest {
  private static final String POD = """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
       "spec": {"containers": [{"name": "c", "image": "%s"}]}}""";
  private static final ObjectKey KEY = new ObjectKey("default", "web-n1");

  private final MemoryApi api = new MemoryApi();
  private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
  private final BlockingQueue<Report> written = new LinkedBlockingQueue<>();

  @TempDir
  private Path directory;

  private MirrorPods mirrors;
  private StaticPods pods;
  private ObjectNode newest = JsonNodeFactory.instance.objectNode();

  @BeforeEach
  void open() {
    var node = JsonNodeFactory.instance.objectNode();
    node.putObject("metadata").put("name", "n1").put("uid", "uid-of-n1");
    mirrors = MirrorPods.start(
        api, () -> Optional.of(Node.of(node)), (_, report) -> written.add(report), InstantSource.system());
    pods = new StaticPods(Optional.of(directory), "n1", mirrors, InstantSource.system());
  }

  @AfterEach
  void close() {
    pods.close();
    mirrors.close();
  }

  @Test
  void a_pod_of_the_api_is_no_static_one_whatever_it_says() {
    var pod = JsonNodeFactory.instance.objectNode();
    pod.putObject("metadata").putObject("annotations").put("kubernetes.io/config.source", "file").put("a", "b");
    StaticPods.removeSourceAnnotation(Pod.of(pod));
    assertEquals("{\"metadata\":{\"annotations\":{\"a\":\"b\"}}}", pod.toString());
  }

  private void changed(Optional<Pod> before, Optional<Pod> after) {
    after.ifPresent(pod -> newest = pod.tree());
    reported.add(after.map(pod -> (pod.json().at("/metadata/deletionTimestamp").isMissingNode() ? "run " : "end ")
        + pod.json().at("/spec/containers/0/image").asText()).orElse("forget"));
  }

  private String next() throws InterruptedException {
    return String.valueOf(reported.poll(2, TimeUnit.MINUTES));
  }

  /** As the node says it of the pod that it was told of last. */
  private void report(String phase, boolean remove) {
    pods.reports((_, report) -> reported.add("other " + report.uid())).accept(KEY, new Report(
        newest.at("/metadata/uid").asText(), PodStatus.empty().setPhaseText(phase), remove));
  }

  private void save(String text) throws Exception {
    Files.writeString(directory.resolve("web.json"), text);
  }

  @Test
  void a_pod_follows_its_file() throws Exception {
    save(POD.formatted("one"));
    Files.writeString(directory.resolve(".web.json.swp"), "not a manifest");
    pods.start(this::changed);
    assertEquals("run one", reported.poll(), "what is there runs before anything else is done");
    save("{\"half\": ");
    save(POD.formatted("three")); // Of another length: the clock of the files may not have moved on since the first.
    assertEquals("end one", next());
    report("Failed", true);
    assertEquals("forget", next());
    assertEquals("run three", next());
    Files.delete(directory.resolve("web.json"));
    assertEquals("end three", next());
    report("Failed", true);
    assertEquals("forget", next());
  }

  @Test
  void a_slip_of_the_pen_ends_nothing() throws Exception {
    save(POD.formatted("one"));
    var files = new ManifestDirectory(directory, "n1");
    var before = files.scan();
    save("{\"half\": ");
    assertEquals(before, files.scan());
    assertEquals(before, files.scan());
    Files.delete(directory.resolve("web.json"));
    assertTrue(files.scan().isEmpty());
  }

  @Test
  void the_api_has_a_copy_that_comes_back() throws Exception {
    save(POD.formatted("one"));
    try (var informer = TypedInformer.start(api, Pod.TYPE, Selection.ALL, new Random(1))) {
      informer.listen(mirrors::mirrorChanged);
      pods.start(this::changed);
      report("Running", false);
      var first = reportedUid("");
      var mirror = api.list(ResourceTypes.PODS, Selection.ALL).items().getFirst();
      assertEquals(newest.at("/metadata/uid"), mirror.at("/metadata/annotations/kubernetes.io~1config.mirror"));
      assertEquals("[{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"name\":\"n1\",\"uid\":\"uid-of-n1\",\"controller\":"
          + "true}]", mirror.at("/metadata/ownerReferences").toString());

      api.remove(ResourceTypes.PODS, KEY);
      var second = reportedUid(first);
      var marked = api.list(ResourceTypes.PODS, Selection.ALL).items().getFirst();
      marked.withObjectProperty("metadata").put("deletionTimestamp", "2026-12-21T20:00:00Z");
      api.put(ResourceTypes.PODS, marked);
      reportedUid(second);
    }
    assertEquals("run one", reported.poll());
    assertTrue(reported.isEmpty(), "the pod itself has heard of none of this: " + reported);
  }

  /** Of the copy that was reported of next, other than the one before. */
  private String reportedUid(String before) throws InterruptedException {
    while (true) {
      var report = written.poll(2, TimeUnit.MINUTES);
      assertNotNull(report, () -> "no copy after " + before);
      if (!report.uid().equals(before)) {
        assertEquals("Running", report.status().tree().path("phase").asText());
        return report.uid();
      }
    }
  }

  @Test
  void reports_of_other_pods_go_on() {
    pods.start(this::changed);
    newest = JsonNodeFactory.instance.objectNode();
    newest.putObject("metadata").put("uid", "u7");
    report("Running", false);
    assertEquals("other u7", reported.poll());
  }
}
