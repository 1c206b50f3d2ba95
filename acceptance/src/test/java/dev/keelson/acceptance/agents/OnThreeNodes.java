package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;

/**
 * One cluster with real containers, which all cases of a subclass share. With {@code -Dkeelson.nodes=run} they use the
 * nodes that {@code ./dev up} has started in that directory, and leave them running.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
abstract class OnThreeNodes {
  private static final String RUNNING = System.getProperty("keelson.nodes", "");

  OutsideRegistry outside;
  ThreeNodes cluster;

  ThreeNodes newNodes() {
    return ThreeNodes.notYetUp(outside.address());
  }

  @BeforeAll
  final void up() throws IOException, GeneralSecurityException {
    outside = new OutsideRegistry();
    ThreeNodes.assumePossible();
    cluster = RUNNING.isEmpty() ? newNodes().up(outside) : ThreeNodes.runningIn(RUNNING);
  }

  @AfterAll
  final void down() {
    outside.close();
    if (cluster == null || !RUNNING.isEmpty()) {
      return;
    }
    cluster.close();
    var left = cluster.run(
        "ls -d $KEELSON_RUN 2>/dev/null; ip route | grep -F $KEELSON_NETWORK.; mount | grep $KEELSON_RUN");
    assertEquals("", left.out());
  }
}
