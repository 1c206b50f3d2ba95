package dev.keelson.agent.server;

import dev.keelson.agent.volume.job.PeerConnection;
import dev.keelson.agent.volume.job.VolumeService;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Serves the jobs and the inventory of local volumes, and the streams of moves. */
record VolumeHandlers(VolumeService volumes) {
  static final String ENDPOINT = "volumes";
  /** Nodes have no permissions on each other, so the token of a move alone authorizes this endpoint. */
  static final String STREAM_ENDPOINT = "volume-stream";
  static final String TOKEN_HEADER = "keelson-volume-token";
  static final List<Header> UPGRADE = List.of(new Header("Connection", "Upgrade"), new Header("Upgrade", "rsync"));

  void handleRequest(HttpCall call, Route route) {
    var rest = String.join("/", route.rest());
    try {
      if (route.page().equals(STREAM_ENDPOINT)) {
        volumes.receive(rest, call.header(TOKEN_HEADER).orElse(""), () -> upgrade(call));
      } else if (call.method().equals("GET") && rest.isEmpty()) {
        reply(call, volumes.inventory());
      } else if (call.method().equals("POST") && rest.equals("jobs")) {
        reply(call, volumes.poll(job(call)));
      } else {
        throw new Refusal(Reason.NOT_FOUND, "404 page not found");
      }
    } catch (IOException failed) {
      RequestDispatcher.refuse(call, 500, String.valueOf(failed.getMessage()));
    } catch (InterruptedException _) {
      RequestDispatcher.refuse(call, 503, "the agent is stopping");
      Thread.currentThread().interrupt();
    }
  }

  private static Job job(HttpCall call) {
    try {
      return RecordJson.parse(new String(call.body(), StandardCharsets.UTF_8), Job.class);
    } catch (IllegalArgumentException _) {
      // The parser's message could quote a secret.
      throw new Refusal(Reason.BAD_REQUEST, "the job is malformed or too new; correct it, or upgrade the agent");
    }
  }

  private static PeerConnection upgrade(HttpCall call) {
    if (!call.canUpgrade()) {
      throw new Refusal(Reason.BAD_REQUEST, "a volume stream needs HTTP/1.1");
    }
    call.authenticated();
    var tunnel = call.upgrade(UPGRADE);
    return new PeerConnection(tunnel.input(), tunnel.output(), tunnel::close);
  }

  private static void reply(HttpCall call, Object body) {
    call.respond(200, "application/json", RecordJson.write(body).toString().getBytes(StandardCharsets.UTF_8));
  }
}
