package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnersTest {
  /** Nothing listens at their addresses. */
  private static String learner(int port) {
    return "{'isLearner':true,'peerURLs':['http://127.0.0.1:" + port + "']}";
  }

  @Test
  void the_flag_limits_new_learners_and_not_those_in_the_log(@TempDir Path home) throws Exception {
    try (var member = JsonMember.start(home, "--max-learners=2")) {
      member.expect("", "cluster/member/add", learner(1), "'isLearner':true");
      assertEquals("keelson-data-format 1", mark(home), "the first release can add one learner too");
      member.expect("", "cluster/member/add", learner(2), "'isLearner':true");
      assertEquals("keelson-data-format 3", mark(home));
      member.expect("", "cluster/member/add", learner(3), "too many learner members in cluster");
    }
    try (var member = JsonMember.start(home)) {
      member.expect("", "cluster/member/list", "{}", "127.0.0.1:1'", "127.0.0.1:2'");
      assertEquals(3, member.running().format().inUse());
    }
  }

  @Test
  void refusing_all_learners_needs_no_new_format(@TempDir Path home) throws Exception {
    try (var member = JsonMember.start(home, "--max-learners=0")) {
      member.expect("", "cluster/member/add", learner(1), "too many learner members in cluster");
      assertEquals(1, member.running().format().inUse());
    }
  }

  private static String mark(Path home) throws IOException {
    return Files.readAllLines(home.resolve("member/identity")).getFirst();
  }
}
