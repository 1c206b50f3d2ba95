package dev.keelson.acceptance.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * The tables in {@code v2/answers.txt} and {@code v2/users.txt}. {@code -Dkeelson.target=reference} plays them to a
 * real etcd.
 */
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class V2TableIT {
  private final ServerDriver side = new ServerDriver(Cluster.start(Program.underTest(), 1, "--enable-v2"));
  private int sections;

  @AfterAll
  void stop() {
    side.close();
  }

  @TestFactory
  Stream<DynamicTest> answers_are_those_of_the_table() {
    return Stream.of("answers.txt", "users.txt").flatMap(table -> Table.read(table).stream())
        .map(section -> DynamicTest.dynamicTest(section.title(), () -> play(section)));
  }

  private void play(Table.Section section) {
    side.begin(++sections);
    try {
      section.rows().forEach(row -> assertEquals(row.answer(), side.transcript(row.request()), row.line()));
    } finally {
      side.end();
    }
  }
}
