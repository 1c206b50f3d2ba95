package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StatusWriterTest {
  /** One behind a proxy that does not find it at first, and whose pod others write all the time. */
  private static final class BusyServer implements Transport {
    private static final String CONFLICT = "{\"kind\": \"Status\", \"reason\": \"Conflict\", \"message\":"
        + " \"Operation cannot be fulfilled on pods \\\"p\\\": the object has been modified; please apply your changes"
        + " to the latest version and try again\"}";

    final BlockingQueue<String> methods = new LinkedBlockingQueue<>();
    private int requests;

    @Override
    public Response send(Request request) {
      methods.add(request.method());
      requests++;
      return switch (requests) {
        case 1 -> answer(404, "default backend - 404");
        case 2 -> answer(409, CONFLICT);
        default -> answer(200, "{}");
      };
    }

    private static Response answer(int status, String body) {
      return new Response(status, body.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public StreamingResponse open(Request request) {
      throw new UnsupportedOperationException();
    }
  }

  /** One that has another pod of the name. */
  private record LaterServer(int status) implements Transport {
    private static final String FORBIDDEN = "{\"kind\": \"Status\", \"reason\": \"Forbidden\", \"message\":"
        + " \"node \\\"m1\\\" can only update pod status for pods with spec.nodeName set to itself\"}";
    private static final String INVALID = "{\"kind\": \"Status\", \"reason\": \"Invalid\", \"message\": \"invalid\","
        + " \"details\": {\"name\": \"p\", \"kind\": \"Pod\", \"causes\": [{\"reason\": \"FieldValueInvalid\","
        + " \"message\": \"field is immutable\", \"field\": \"metadata.uid\"}]}}";

    @Override
    public Response send(Request request) {
      return new Response(status, (status == 403 ? FORBIDDEN : INVALID).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public StreamingResponse open(Request request) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void a_report_is_written_again_until_the_pod_has_it() throws InterruptedException {
    var server = new BusyServer();
    try (var reports = StatusWriter.start(new RestClient(server), 1, InstantSource.system())) {
      reports.offer(new ObjectKey("ns", "p"), new Report("u1", PodStatus.empty(), true));
      var methods = new ArrayList<String>();
      for (int i = 0; i < 4; i++) {
        methods.add(String.valueOf(server.methods.poll(1, TimeUnit.MINUTES)));
      }
      assertEquals(List.of("PATCH", "PATCH", "PATCH", "DELETE"), methods);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 422})
  void a_report_of_a_pod_whose_name_is_anothers_is_dropped(int refusal, @TempDir Path directory)
      throws IOException, InterruptedException {
    var status = JsonNodeFactory.instance.objectNode();
    status.putArray("containerStatuses").addObject().putObject("state").putObject("terminated");
    UnsentReports.open(directory).save(new ObjectKey("ns", "p"), new Report("u1", PodStatus.of(status), true));
    var client = new RestClient(new LaterServer(refusal));
    try (var reports = StatusWriter.start(client, 1, InstantSource.system(), directory)) {
      reports.catchUp();
    }
    assertEquals(Map.of(), UnsentReports.open(directory).loaded());
  }
}
