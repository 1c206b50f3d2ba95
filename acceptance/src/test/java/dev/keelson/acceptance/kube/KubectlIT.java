package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Command lines, and what each kubectl that is there prints for them. A file of lines is played by the newest; with
 * {@code --soak} by the rest as well, each in a namespace of its own. With {@code -Drewrite=true} the files are
 * recorded anew.
 */
@Tag("core")
final class KubectlIT {
  private static final Path FILES = Path.of("src", "test", "resources", "kubectl").toAbsolutePath();
  private static final boolean REWRITE = Boolean.getBoolean("rewrite");
  private static final int LINES_MIN = 150;

  /** Of each method its own: what one file leaves behind, another one may list. */
  private final ApiProcess server = ApiProcess.start();

  @AfterEach
  void stop() {
    server.close();
  }

  /** All files, or those that {@code -Dlines=} names. */
  private static List<Path> files() throws IOException {
    var asked = System.getProperty("lines", "");
    try (var files = Files.list(FILES)) {
      return files.filter(file -> name(file).contains(asked) && file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  @TestFactory
  Stream<DynamicTest> every_kubectl_prints_what_it_should() throws IOException {
    var tools = Tool.installed();
    System.out.println("kubectl: " + tools.stream().map(Tool::label).toList());
    if (tools.isEmpty()) {
      return Tool.skipped();
    }
    return Stream.concat(plays(REWRITE ? tools : Tool.newest(tools)),
        Stream.of(DynamicTest.dynamicTest("there are enough lines", KubectlIT::checkLength)));
  }

  @Tag("soak")
  @TestFactory
  Stream<DynamicTest> so_do_the_older_versions() throws IOException {
    var tools = Tool.installed();
    var others = new ArrayList<>(tools);
    others.removeAll(Tool.newest(tools));
    var missing = Tool.missing(tools).stream().map(version ->
        DynamicTest.dynamicTest(version, () -> abort("there is no kubectl." + version + " beside kubectl")));
    return Stream.concat(missing, REWRITE || others.isEmpty() ? Stream.empty() : plays(others));
  }

  private Stream<DynamicTest> plays(List<Tool> players) throws IOException {
    return files().stream().map(file -> DynamicTest.dynamicTest(name(file), () -> play(file, players)));
  }

  private static void checkLength() throws IOException {
    int lines = 0;
    for (var file : files()) {
      lines += Transcript.read(file).entries().size();
    }
    assertTrue(!System.getProperty("lines", "").isEmpty() || lines >= LINES_MIN, lines + " lines");
  }

  private static String name(Path file) {
    return file.getFileName().toString().replace(".txt", "");
  }

  private void play(Path file, List<Tool> tools) throws IOException, InterruptedException, ExecutionException {
    var transcript = Transcript.read(file);
    var printed = new LinkedHashMap<Tool, List<String>>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var playing = new LinkedHashMap<Tool, Future<List<String>>>();
      tools.forEach(tool -> playing.put(tool, threads.submit(() -> play(transcript, name(file), tool))));
      for (var entry : playing.entrySet()) {
        printed.put(entry.getKey(), entry.getValue().get());
      }
    }
    if (REWRITE) {
      recorded(transcript, printed).write();
    } else {
      assertEquals("", String.join("\n\n", differences(transcript, printed)), server::log);
    }
  }

  private List<String> play(Transcript transcript, String topic, Tool tool) throws IOException {
    try (var shell = KubectlShell.open(tool, topic, server.kubeconfig(), FILES)) {
      return transcript.entries().stream().map(entry -> shell.run(entry.command())).toList();
    }
  }

  private static Transcript recorded(Transcript transcript, Map<Tool, List<String>> printed) {
    var entries = new ArrayList<Entry>();
    for (var entry : transcript.entries()) {
      var outputs = new LinkedHashMap<Tool, String>();
      printed.forEach((tool, all) -> outputs.put(tool, all.get(entries.size())));
      entries.add(Versions.recorded(entry, outputs));
    }
    return new Transcript(transcript.file(), entries);
  }

  private static List<String> differences(Transcript transcript, Map<Tool, List<String>> printed) {
    var differences = new ArrayList<String>();
    printed.forEach((tool, outputs) -> {
      for (int i = 0; i < outputs.size(); i++) {
        var entry = transcript.entries().get(i);
        if (!Versions.allows(entry, tool, outputs.get(i))) {
          differences.add("%s $ %s\n%s\ninstead of\n%s".formatted(
              tool.label(), entry.command(), outputs.get(i), Versions.expected(entry, tool)));
        }
      }
    });
    return differences;
  }
}
