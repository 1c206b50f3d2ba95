package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogLinksTest {
  @TempDir
  private Path directory;

  private LogLinks links;
  private Path log;

  @BeforeEach
  void write() throws IOException {
    links = LogLinks.of(directory.resolve("pods"));
    log = Files.createDirectories(directory.resolve("pods/ns_web_u1/c")).resolve("0.log");
    Files.writeString(log, "hello");
  }

  private static Pod pod(String name) {
    var pod = JsonNodeFactory.instance.objectNode();
    pod.putObject("metadata").put("name", name).put("namespace", "ns");
    return Pod.of(pod);
  }

  private List<String> names() throws IOException {
    try (var files = Files.list(directory.resolve("containers"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void a_link_tells_whose_log_it_leads_to() throws IOException {
    links.add(pod("web"), "c", "0af3", log);
    assertEquals("hello", Files.readString(directory.resolve("containers/web_ns_c-0af3.log")));
  }

  @Test
  void it_goes_with_its_log() throws IOException {
    links.removeDangling();
    links.add(pod("web"), "c", "0af3", log);
    links.add(pod("gone"), "c", "0af4", log.resolveSibling("1.log"));
    links.removeDangling();
    assertEquals(List.of("web_ns_c-0af3.log"), names());
  }

  @Test
  void a_long_name_is_cut() throws IOException {
    links.add(pod("p".repeat(253)), "c", "0af3", log);
    links.add(pod("p".repeat(253)), "c", "0af4", log);
    assertEquals(List.of("p".repeat(251) + ".log"), names());
  }
}
