package dev.keelson.tidy;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tables of docs/reference/metrics.md. They come from the declarations in the sources, because {@code /metrics}
 * omits a metric until it has a sample. FirstApplicationIT checks that a running cluster serves no other.
 */
final class MetricsPageTest {
  /** A name, optionally with a computed end, and then a help text. */
  private static final Pattern DECLARATION =
      Pattern.compile("\"([a-z_]+)\"( \\+ \\w+)?,\\s*(?:[\\w.]*Kind\\.\\w+,\\s*)?\"[A-Z\\[1][^\" ]* ");
  /** What a file puts before those of its names that are not complete. */
  private static final Pattern PREFIX =
      Pattern.compile("\"((?:etcd|apiserver|kubelet)_[a-z_*]+)\"(?:;| \\+ name)");
  private static final Pattern GROUP = Pattern.compile(
      "(?:etcd_[a-z]+|apiserver_(?:audit|authentication|authorization|flowcontrol|storage)|[a-z]+)_");

  private final Sources sources = Sources.ofThisCheckout();

  @Test
  void the_page_lists_every_declared_metric() throws IOException {
    var page = new ReferencePage("metrics.md");
    page.assertRows("Store", rows("api/"));
    page.assertRows("Server", rows("orchestrator/"));
    page.assertRows("Agent", rows("agent/"));
    page.assertRows("Every process", rows("serving/"));
  }

  private List<String> rows(String module) {
    var groups = sources.java()
        .filter(file -> sources.name(file).startsWith(module) && sources.name(file).contains("/src/main/"))
        .flatMap(MetricsPageTest::declaredIn).distinct().sorted()
        .collect(groupingBy(MetricsPageTest::group, mapping(name -> "`" + name + "`", joining(", "))));
    return groups.entrySet().stream().map(row -> "| `" + row.getKey() + "` | " + row.getValue() + " |")
        .sorted().toList();
  }

  private static String group(String name) {
    var group = GROUP.matcher(name);
    return group.lookingAt() ? group.group() : name;
  }

  /** A star stands for a computed part of a name. */
  private static Stream<String> declaredIn(Path file) {
    var source = String.join("\n", Sources.lines(file));
    if (!source.contains("dev.keelson.serving.metrics") && !source.contains("dev.keelson.agent.metrics")) {
      return Stream.empty();
    }
    var prefix = PREFIX.matcher(source.replaceAll("\" \\+ \\w+ \\+ \"", "*")).results()
        .map(found -> found.group(1)).findFirst().orElse("");
    return DECLARATION.matcher(source).results().map(found -> found.group(1) + (found.group(2) == null ? "" : "*"))
        .map(name -> name.matches("(etcd|apiserver|kubelet|keelson|volume)_.*") ? name : prefix + name)
        .filter(name -> name.contains("_"));
  }
}
