package dev.keelson.agent.server;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;

/**
 * Serves this machine's upgrade status. A POST also makes the agent read its upgrade order from the servers. The
 * request's body is ignored, so the permission for {@code nodes/proxy} does not allow installing anything.
 *
 * @param servers a connection with the node's own credentials
 */
public record UpgradeHandler(LocalUpgrades upgrades, Transport servers) {
  static final String ENDPOINT = "upgrade";

  void handleRequest(HttpCall call) {
    if (call.method().equals("POST")) {
      followOrder();
    }
    call.respond(200, "application/json", upgrades.facts().toJson().toString().getBytes(StandardCharsets.UTF_8));
  }

  private void followOrder() {
    try {
      upgrades.submit(UpgradeOrder.of(new RestClient(servers).read(UpgradeOrder.PATH)),
          new FileClient(servers)::download);
    } catch (Refusal refused) {
      if (refused.code() != 404) {
        throw refused;
      }
    }
  }
}
