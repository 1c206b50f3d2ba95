package dev.keelson.acceptance.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays docs/start/tour.md in one shell. It must run before the lab, which changes the cluster's flags. */
abstract class TourCases {
  /** Like the real sudo, this one does not pass on the store's address, which is another one inside a node. */
  private static final String ENVIRONMENT = """
      export PATH=$PWD/dist/target/keelson/bin:$PATH KEELSON_RUN=$(realpath $KEELSON_RUN) KEELSON_JAVA_HOME=%s
      port=$(cat $KEELSON_RUN/port-base) || exit
      export ETCDCTL_ENDPOINTS=127.0.0.1:${port:-2379} ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
      sudo() (unset ETCDCTL_ENDPOINTS; "$@")
      export -f sudo
      """.formatted(System.getProperty("java.home"));

  private final ThreeNodes nodes;

  TourCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void the_tour_prints_what_its_page_shows(@TempDir Path directory) throws IOException {
    var tour = TourPage.parse(Files.readAllLines(TourPage.FILE));
    nodes.succeeds(TutorialCases.CLEAR);
    try (var player = new TutorialPlayer(_ -> nodes.shell(ENVIRONMENT + "exec bash"), directory)) {
      player.play(tour);
    } finally {
      nodes.run("./dev up"); // a failure may have left node3 without power
    }
  }
}
