package dev.keelson.agent.server;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.orchestrator.upgrade.Order;
import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;

/**
 * Serves this machine's upgrade status. A POST also makes the agent read its upgrade order from the servers. The
 * request's body is ignored, so the permission for {@code nodes/proxy} does not allow installing anything.
 *
 * @param servers a connection with the node's own credentials
 */
public record UpgradeHandler(LocalUpgrades upgrades, Transport servers) {
  static final String PAGE = "upgrade";

  void answer(HttpCall call) {
    if (call.method().equals("POST")) {
      followOrder();
    }
    call.respond(200, "application/json", upgrades.facts().toJson().toString().getBytes(StandardCharsets.UTF_8));
  }

  private void followOrder() {
    try {
      upgrades.follow(Order.of(new RestClient(servers).read(Order.PATH)), new FileClient(servers)::download);
    } catch (Refusal refused) {
      if (refused.code() != 404) {
        throw refused;
      }
    }
  }
}
