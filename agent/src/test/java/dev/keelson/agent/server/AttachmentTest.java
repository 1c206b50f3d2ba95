package dev.keelson.agent.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.server.NodePods.NodePod;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.agent.server.stream.StreamProxy.StreamOptions;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container whose end the runtime notices late. */
final class AttachmentTest {
  private static final URI WAY = URI.create("http://127.0.0.1/attach/1");
  private static final StreamOptions ENDS = new StreamOptions(true, true, true, false);

  @TempDir
  private Path directory;

  /** Attaches so often, then notices that the container has ended. */
  private static final class LateRuntime implements Streams {
    private int left;

    LateRuntime(int left) {
      this.left = left;
    }

    @Override
    public URI attach(String containerId, boolean stdin, boolean stdout, boolean stderr, boolean tty)
        throws IOException {
      if (left-- == 0) {
        throw new IOException("container is in CONTAINER_EXITED state");
      }
      return WAY;
    }

    @Override
    public URI exec(String id, List<String> command, boolean stdin, boolean stdout, boolean stderr, boolean tty) {
      throw new UnsupportedOperationException();
    }

    @Override
    public URI portForward(String sandboxId, List<Integer> ports) {
      throw new UnsupportedOperationException();
    }
  }

  private URI attached(String log, int secondsAfterStart, LateRuntime runtime) throws Exception {
    var file = directory.resolve("0.log");
    Files.writeString(file, log);
    var container = new PodContainer("1", true, file, Optional.empty(), false);
    var pod = (ObjectNode) new ObjectMapper().readTree("{\"status\": {\"containerStatuses\": [{\"name\": \"c\","
        + " \"state\": {\"running\": {\"startedAt\": \"2026-12-21T20:00:00Z\"}}}]}}");
    var now = Instant.parse("2026-12-21T20:00:00Z").plusSeconds(secondsAfterStart);
    return new Attachment(runtime, InstantSource.fixed(now))
        .open(new ContainerReference(new NodePod(Pod.of(pod), "s", Map.of("c", container)), "c"), container, ENDS);
  }

  @Test
  void who_comes_after_the_last_word_is_sent_to_the_log() {
    var refusal = assertThrows(IOException.class,
        () -> attached("2026-12-21T20:00:00Z stdout F hello\n", 1, new LateRuntime(2)));
    assertEquals("container is in CONTAINER_EXITED state", refusal.getMessage());
  }

  @Test
  void nobody_waits_for_a_silent_container_or_an_old_one() throws Exception {
    assertEquals(WAY, attached("", 1, new LateRuntime(1)));
    assertEquals(WAY, attached("2026-12-21T20:00:00Z stdout F hello\n", 60, new LateRuntime(1)));
  }
}
