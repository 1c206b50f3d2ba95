package dev.keelson.acceptance.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The programs of Kubernetes itself, which {@code ./dev test} installs, and their logs. */
public final class Upstream {
  public static final String MISSING = "the programs of Kubernetes are not installed; that requires micromamba";

  private static final Pattern INFO = Pattern.compile("^I\\d{4} ", Pattern.MULTILINE);
  private static final Pattern PROBLEM = Pattern.compile("^[WEF]\\d{4} ");

  private Upstream() {}

  /** scripts/test-programs.sh sets the variable. The other programs are next to kube-apiserver. */
  public static Optional<Path> program(String name) {
    return Optional.ofNullable(System.getenv("KEELSON_TEST_KUBE_APISERVER"))
        .map(server -> Path.of(server).resolveSibling(name)).filter(Files::isExecutable);
  }

  /** Fails if the log has a warning or an error that contains none of these regular expressions. */
  public static void assertNoProblems(String log, List<String> expected) {
    assertTrue(INFO.matcher(log).find(), () -> "not in klog's format:\n" + log);
    var known = expected.stream().map(Pattern::compile).toList();
    assertEquals(List.of(), log.lines().filter(PROBLEM.asPredicate())
        .filter(line -> known.stream().noneMatch(pattern -> pattern.matcher(line).find())).toList());
  }
}
