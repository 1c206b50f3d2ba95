package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Our etcdctl says the same whether it begins in C or in Java, on etcd and on our server: played are those lines of the
 * golden list that the program in C does not hand over unseen.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
final class QuickIT {
  private static final Pattern LINES =
      Pattern.compile("(printf .*)?etcdctl (get|put|del|lease grant)\\b(?!.* (-w|--write-out|--hex|--nonsense)\\b).*");
  private static final Path FILES = Path.of("src", "test", "resources", "golden", "v3");

  private final Path etcdctl = Program.etcdctlUnderTest();
  private final Stages stages = new Stages(List.of(
      new Stage("in Java on etcd", Server.start(Program.reference(), 1), etcdctl, true),
      new Stage("in C on etcd", Server.start(Program.reference(), 1), etcdctl, false),
      new Stage("in Java on ours", Server.start(Program.ours(), 1), etcdctl, true),
      new Stage("in C on ours", Server.start(Program.ours(), 1), etcdctl, false)));

  @AfterAll
  void stop() {
    stages.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys.txt", "lease.txt"})
  void both_beginnings_answer_alike(String file) {
    var differences = new ArrayList<String>();
    for (var whole : GroupFile.read(FILES.resolve(file), Group.Api.V3)) {
      var group = new Group(whole.name(), whole.api(),
          whole.lines().stream().filter(line -> LINES.matcher(line.command()).matches()).toList());
      var outcomes = stages.play(group);
      for (int i = 0; i < outcomes.size(); i += 2) {
        differences.addAll(new Comparison(stages.stages().get(i), stages.stages().get(i + 1))
            .ofTheSame(group, outcomes.get(i), outcomes.get(i + 1)));
      }
      assertEquals(stages.stages().get(0).server().position(group.api()),
          stages.stages().get(1).server().position(group.api()), "revision after " + group.name());
      assertEquals(stages.stages().get(2).server().position(group.api()),
          stages.stages().get(3).server().position(group.api()), "revision after " + group.name());
    }
    assertEquals("", String.join("\n", differences), differences.size() + " differences");
  }
}
