package dev.keelson.agent.pod.hook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.pod.probe.wire.TestServers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HooksTest {
  private static final Pod POD =
      Pod.of(TestServers.json("{'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u1'}}"));

  private final List<String> ran = Collections.synchronizedList(new ArrayList<>());
  private Instant now = Instant.EPOCH;
  private final Hooks hooks = new Hooks(this::run, () -> now);

  /** {@code sleep} takes all the time there is, {@code false} fails. */
  private ContainerExec.Result run(String container, List<String> command, Duration timeout) throws IOException {
    ran.add(container + " " + String.join(" ", command) + " " + timeout.toSeconds());
    if (command.getFirst().equals("sleep")) {
      now = now.plus(timeout);
      throw new IOException("killed");
    }
    return new ContainerExec.Result(command.getFirst().equals("false") ? 1 : 0, "no\n");
  }

  private void postStart(String hook) throws Exception {
    hooks.postStart(POD, Container.of(TestServers.json("{'name': 'c', 'lifecycle': {'postStart': " + hook + "}}")),
        "id", TestServers.HOST);
  }

  private void preStop(String hook, int grace) throws Exception {
    hooks.preStop(POD, Container.of(TestServers.json("{'name': 'c', 'lifecycle': {'preStop': " + hook + "}}")), "id",
        TestServers.HOST,
        Duration.ofSeconds(grace));
  }

  @Test
  void commands_run_in_the_container() throws Exception {
    postStart("{'exec': {'command': ['touch', '/x']}}");
    preStop("{'exec': {'command': ['nginx', '-s', 'quit']}}", 30);
    assertEquals(List.of("id touch /x 0", "id nginx -s quit 30"), ran);
  }

  @Test
  void a_failure_says_which_hook_of_whom() {
    var failure = assertThrows(HookFailure.class, () -> postStart("{'exec': {'command': ['false', '-x']}}"));
    assertEquals("Exec lifecycle hook ([false -x]) for Container \"c\" in Pod \"p_ns(u1)\" failed - error: "
        + "command 'false -x' exited with 1, message: \"no\\n\"", failure.getMessage());
    assertEquals("FailedPostStartHook PostStartHook failed", failure.reason() + " " + failure.summary());
  }

  @Test
  void a_hook_that_takes_all_the_grace_is_left_alone() throws Exception {
    preStop("{'exec': {'command': ['sleep', '100']}}", 30);
    assertEquals(List.of("id sleep 100 30"), ran);
  }

  @Test
  void without_grace_there_is_no_time_for_hooks() throws Exception {
    preStop("{'exec': {'command': ['false']}}", 0);
    assertEquals(List.of(), ran);
  }

  @Test
  void a_server_is_asked_and_may_answer_what_it_likes() throws Exception {
    var server = TestServers.serving(exchange -> {
      ran.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("User-Agent"));
      TestServers.answer(exchange, 500, "");
    });
    try {
      postStart("{'httpGet': {'path': '/started', 'port': " + server.getAddress().getPort() + "}}");
      preStop("{'tcpSocket': {'port': " + server.getAddress().getPort() + "}}", 30);
    } finally {
      server.stop(0);
    }
    assertEquals(List.of("/started kube-lifecycle/1.36"), ran);
  }

  @Test
  void a_server_that_is_not_there_fails_the_hook() throws Exception {
    try (var deaf = TestServers.deaf()) {
      int port = deaf.getLocalPort();
      var failure = assertThrows(HookFailure.class,
          () -> preStop("{'httpGet': {'path': '/x', 'port': " + port + "}}", 30));
      assertEquals("HTTP lifecycle hook (/x) for Container \"c\" in Pod \"p_ns(u1)\" failed - error: "
          + "Get \"http://127.0.0.1:%d/x\": dial tcp 127.0.0.1:%d: connect: connection refused".formatted(port, port),
          failure.getMessage());
    }
  }

  @Test
  void sleep_and_nothing_at_all_return() throws Exception {
    postStart("{'sleep': {'seconds': 0}}");
    postStart("{}");
    assertEquals(List.of(), ran);
  }
}
