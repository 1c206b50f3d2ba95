package dev.keelson.acceptance.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A Secret, a Service and a Deployment with its pods, which an upgrade must not change. */
final class SampleObjects {
  static final String DEFAULT = "/api/v1/namespaces/default/";

  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private SampleObjects() {}

  static List<JsonNode> create(Server server) throws IOException, InterruptedException {
    server.ask("POST", DEFAULT + "secrets", "{'metadata':{'name':'web'},'stringData':{'password':'pw'}}");
    server.ask("POST", DEFAULT + "services", "{'metadata':{'name':'web'},'spec':{'type':'NodePort',"
        + "'selector':{'app':'web'},'ports':[{'port':80}]}}");
    server.ask("POST", DEPLOYMENTS, "{'metadata':{'name':'web'},'spec':{'replicas':2,"
        + "'selector':{'matchLabels':{'app':'web'}},'template':{'metadata':{'labels':{'app':'web'}},"
        + "'spec':{'containers':[{'name':'c','image':'nginx:1'}]}}}}");
    Await.until("the deployment has pods", LIMIT, server::log,
        () -> server.ask("GET", DEFAULT + "pods", "").path("items").size() == 2);
    return read(server);
  }

  /** With the pods' ids, because a changed template or hash would replace them. */
  static List<JsonNode> read(Server server) throws IOException, InterruptedException {
    var parts = new ArrayList<>(List.of(server.ask("GET", DEFAULT + "secrets/web", ""),
        server.ask("GET", DEFAULT + "services/web", ""), server.ask("GET", DEPLOYMENTS + "/web", "").path("spec")));
    server.ask("GET", DEFAULT + "pods", "").path("items").forEach(pod -> parts.add(pod.at("/metadata/uid")));
    return parts;
  }
}
