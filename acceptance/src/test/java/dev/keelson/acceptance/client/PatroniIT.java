package dev.keelson.acceptance.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Patroni, which many run PostgreSQL with, keeps its leader and its settings in three members. */
@Tag("store")
final class PatroniIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @Test
  void a_database_survives_a_member_of_the_store_and_its_own_primary() throws IOException {
    var home = PatroniNode.newHome();
    try (var cluster = Cluster.start(Program.underTest(), 3);
        var one = new PatroniNode("one", home, cluster.endpoints())) {
      await("a primary", () -> takesWrites(one), one);
      try (var two = new PatroniNode("two", home, cluster.endpoints())) {
        await("a replica", () -> two.isSynchronousReplica(), one, two);
        one.run("create table orders (id int)");
        one.run("insert into orders values (1)");

        for (int i = 0; i < 3; i++) {
          cluster.member(i).kill();
          long killed = System.currentTimeMillis() / 1_000;
          await("it has found another member", () -> one.storeSeen() > killed + 1, one, two);
          assertTrue(one.isPrimary(), one::log);
          one.run("insert into orders values (" + (2 + i) + ")");
          cluster.member(i).restart();
        }

        one.crash();
        await("another primary", () -> takesWrites(two), one, two);
        assertEquals("1,2,3,4", two.run("select string_agg(id::text, ',' order by id) from orders"));
        two.run("insert into orders values (5)");
      }
    } finally {
      Cluster.delete(home);
    }
  }

  /** Patroni reports a primary as soon as it begins the promotion. */
  private static boolean takesWrites(PatroniNode node) throws IOException {
    return node.isPrimary() && node.run("select pg_is_in_recovery()").equals("f");
  }

  private static void await(String what, Await.Look<Boolean> look, PatroniNode... nodes) {
    Await.until(what, LIMIT, () -> Stream.of(nodes).map(PatroniNode::log).collect(Collectors.joining("\n")), look);
  }
}
