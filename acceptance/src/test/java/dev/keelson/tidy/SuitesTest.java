package dev.keelson.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every acceptance test is in exactly one suite, and {@code ./dev test} and CI choose the right suites. */
final class SuitesTest {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern TAG = Pattern.compile("^( *)@Tag\\((.*)\\)");
  private static final String ALL =
      "store api nodes install tutorials console failover volumes upgrade sites arm conformance";

  /** A repository with one commit. */
  private static final String REPOSITORY = """
      git init -q; mkdir console setup store; echo a | tee console/a setup/b >store/c; git add .
      git -c user.name=test -c user.email=test@example.com commit -qm first
      """;

  @TempDir
  private Path directory;

  @Test
  void every_acceptance_test_has_exactly_one_suite() throws IOException {
    var known = List.of(run(CHECKOUT, "echo core machines ${suites[*]}").split(" ", -1));
    var sources = Sources.ofThisCheckout();
    var classes = sources.java().filter(file -> file.toString().endsWith("IT.java")).toList();
    assertFalse(classes.isEmpty());
    assertEquals(List.of(), classes.stream().filter(file -> !hasOneOf(known, file))
        .map(file -> sources.name(file) + ": give the class exactly one @Tag of " + known).toList());
  }

  /** A suite's tag on a method or a nested class would run it twice. */
  private static boolean hasOneOf(List<String> known, Path file) {
    var tags = new ArrayList<String>();
    for (var line : Sources.lines(file)) {
      var tag = TAG.matcher(line);
      if (tag.find() && !tag.group(2).equals("\"soak\"")) {
        tags.add(tag.group(1) + tag.group(2).replace("\"", ""));
      }
    }
    return tags.size() == 1 && known.contains(tags.getFirst());
  }

  @ParameterizedTest
  @CsvSource({
      "raft/src/main/java/A.java, store api failover arm conformance",
      "conformance/suites/vault.sh, conformance",
      "raft/src/test/java/ATest.java, ''",
      "docs/start/console.md, ''",
      "docs/start/install.md, install",
      "docs/operate/restore.md, install",
      "docs/store/recovery.md, install",
      "docs/reference/kubernetes-resources.md, api",
      "docs/reference/flags.md, ''",
      "docs/reference/metrics.md, ''",
      "docs/start/tour.md, tutorials",
      "examples/canary/README.md, tutorials",
      "acceptance/src/test/java/dev/keelson/acceptance/agents/PodsIT.java, nodes",
      "acceptance/src/test/java/DeletedIT.java, ''",
      "acceptance/src/test/resources/a.txt, " + ALL,
      "new-module/A.java, " + ALL})
  void a_file_selects_the_suites_that_cover_it(String file, String suites) throws IOException {
    assertEquals(suites, run(CHECKOUT, "suites_covering " + file));
  }

  @Test
  void changed_moved_and_new_files_are_affected() throws IOException {
    assertEquals("", run(directory, REPOSITORY + "affected_suites HEAD"));
    assertEquals("console", run(directory, "echo b >console/a; affected_suites HEAD"));
    assertEquals("api install console failover volumes upgrade sites",
        run(directory, "git mv setup/b console; affected_suites HEAD | xargs"));
    assertEquals("store api install console failover volumes upgrade sites arm conformance",
        run(directory, "touch 'store/a new file'; affected_suites HEAD | xargs"));
  }

  @Test
  void a_name_selects_the_programs_of_its_suite() throws IOException {
    assertEquals("core nodes",
        run(CHECKOUT, "tags_of_classes 'PodsIT$Volumes,dev.keelson.acceptance.faults.Faults*#every*' | xargs"));
    assertEquals("", run(CHECKOUT, "tags_of_classes ModelTest"));
  }

  @ParameterizedTest
  @CsvSource({
      "agent/src/main/java/fencing/Guard.java, failover",
      "agent/src/main/java/volume/A.java console/a README.md, console volumes",
      "etcdutl/A.java, store install tutorials",
      "orchestrator/apiserver/src/main/java/A.java, api conformance",
      "README.md, " + ALL})
  void ci_picks_among_the_suites_that_the_newest_commits_affect(String files, String suites) throws IOException {
    // An old commit, one for each file, and then empty ones, each with another hash.
    var picked = run(directory, """
        export GIT_{AUTHOR,COMMITTER}_DATE=2026-01-01T00:00:00Z
        %s
        export GIT_{AUTHOR,COMMITTER}_DATE=2026-01-02T00:00:00Z
        commit() { git add .; git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m next; }
        for file in %s; do mkdir -p "$(dirname $file)"; echo b >$file; commit; done
        for _ in {1..80}; do commit; suite_of_commit $(git rev-parse HEAD); done""".formatted(REPOSITORY, files));
    assertEquals(Set.of(suites.split(" ", -1)), Set.copyOf(picked.lines().toList()));
  }

  @Test
  void ci_runs_the_core_and_then_the_suite_of_its_commit() throws IOException {
    var printed = ci("echo dev $*");
    var suite = run(directory, "suite_of_commit $(git rev-parse HEAD)");
    assertEquals("dev test\nthis commit selects the suite %s\ndev test --suite=%1$s\nexit 0".formatted(suite), printed);
  }

  @Test
  void ci_ends_with_a_core_that_failed() throws IOException {
    assertEquals("dev test\nexit 3", ci("echo dev $*; exit 3"));
  }

  @Test
  void ci_leaves_the_suite_out_after_a_slow_core() throws IOException {
    var printed = ci("echo dev $*", "SECONDS=3060");
    assertEquals("dev test\nthe suite NAME is left out: ./dev test took 51 minutes, and the limit is 50\nexit 0",
        printed.replaceFirst("suite \\w+", "suite NAME"));
  }

  /** Runs {@code .ci/run} with this script as {@code ./dev}. */
  private String ci(String dev, String... variables) throws IOException {
    return run(directory, REPOSITORY + """
        cp -r '%1$s/.ci' '%1$s/scripts' .; echo '%2$s' >dev; chmod +x dev
        status=0; env %3$s bash .ci/run || status=$?; echo exit $status"""
        .formatted(CHECKOUT, dev, String.join(" ", variables)));
  }

  private static String run(Path directory, String command) throws IOException {
    var builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", "source \"$0\"; " + command,
        CHECKOUT.resolve("scripts/suites.sh").toString());
    try (var output = builder.directory(directory.toFile()).redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
