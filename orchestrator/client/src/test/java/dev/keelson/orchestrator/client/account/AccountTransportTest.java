package dev.keelson.orchestrator.client.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccountTransportTest {
  private static final Account AGENT =
      new Account(new ObjectKey("kube-system", "keelson-node"), "kubelet", false);

  /** The node's own way to a cluster that has no account for agents. */
  private static final class Elsewhere implements Transport {
    final List<String> asked = new ArrayList<>();
    boolean silent;

    @Override
    public Response send(Request request) {
      asked.add(request.method() + " " + request.target());
      if (silent) {
        throw new Unreachable("nobody there", new IllegalStateException());
      }
      return request.method().equals("POST")
          ? answer(404, "{'kind':'Status','status':'Failure','reason':'NotFound','message':'none','code':404}")
          : answer(200, "{'kind':'Node','metadata':{'name':'w1'}}");
    }

    private static Response answer(int status, String json) {
      return new Response(status, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public StreamingResponse open(Request request) {
      return new StreamingResponse(200, new ByteArrayInputStream(new byte[0]));
    }
  }

  @Test
  void a_cluster_without_the_account_is_asked_in_the_nodes_own_name() {
    var own = new Elsewhere();
    try (var transport = new AccountTransport(List.of(), own, AGENT, InstantSource.system())) {
      assertEquals("w1", new RestClient(transport).read("/api/v1/nodes/w1").path("metadata").path("name").asText());
    }
    assertEquals(List.of("POST /api/v1/namespaces/kube-system/serviceaccounts/keelson-node/token",
        "GET /api/v1/nodes/w1"), own.asked);
  }

  @Test
  void a_cluster_that_is_silent_is_asked_again_by_who_wants_to_know() {
    var own = new Elsewhere();
    own.silent = true;
    try (var transport = new AccountTransport(List.of(), own, AGENT, InstantSource.system())) {
      assertThrows(Unreachable.class, () -> new RestClient(transport).read("/api/v1/nodes/w1"));
      own.silent = false;
      new RestClient(transport).read("/api/v1/nodes/w1");
    }
    assertEquals(3, own.asked.size());
  }
}
