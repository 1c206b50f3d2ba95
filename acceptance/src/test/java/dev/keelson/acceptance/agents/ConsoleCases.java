package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the specs of console/web/tests in Chromium. With {@code -Dkeelson.specs=logs}, only the files whose names
 * contain that word.
 */
abstract class ConsoleCases {
  private static final String SPECS = System.getProperty("keelson.specs", "");

  /** These specs belong to the core, and all others to the suite for the console. */
  static final String LOGIN = "login.spec.ts";

  private final ThreeNodes nodes;
  private final String filter;

  /** @param filter Playwright's option that selects the specs */
  ConsoleCases(ThreeNodes nodes, String filter) {
    this.nodes = nodes;
    this.filter = filter;
  }

  @TestFactory
  Stream<DynamicTest> in_a_browser(@TempDir Path directory) throws IOException {
    assumeTrue(nodes.run("type -P chromium").exit() == 0, "chromium is not installed");
    var report = directory.resolve("report.json");
    // Playwright stops before the command is killed, so that it still writes its report.
    // It runs in the cluster's hub: Chromium aborts its requests when another test changes the machine's network.
    var ran = nodes.run("""
        export KEELSON=$PWD/dist/target/keelson/bin/keelson KEELSON_JAVA_HOME='%s' KEELSON_RUN=$(realpath $KEELSON_RUN)
        export PLAYWRIGHT_JSON_OUTPUT_FILE='%s'
        network=$(<$KEELSON_RUN/network); hub=$(ip -o route show ${network:-10.89}.0.0/24 | cut -d' ' -f3)-hub
        cd console/web && nsenter --net=/run/netns/$hub \
          node_modules/.bin/playwright test --forbid-only --global-timeout=840000 --reporter=json %s %s
        """.formatted(System.getProperty("java.home"), report, filter, SPECS));
    // A run that was interrupted may have left a server down.
    nodes.succeeds("chmod +x $KEELSON_RUN/node*/services/member");
    assertTrue(Files.exists(report), () -> "Playwright wrote no report: " + ran);
    return Stream.concat(PlaywrightReport.tests(report),
        Stream.of(DynamicTest.dynamicTest("the specs leave the cluster as it was", this::awaitCleanCluster)));
  }

  private void awaitCleanCluster() {
    nodes.until("okokok", "for config in $KEELSON_RUN/m[123].kubeconfig; do"
        + " kubectl --kubeconfig $config get --raw /readyz; done");
    nodes.until("", "kubectl get namespaces -o name | sed -n /console-test-/p");
  }
}
