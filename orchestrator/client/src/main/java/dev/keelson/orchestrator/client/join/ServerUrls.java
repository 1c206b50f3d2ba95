package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.EndpointSubset;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** Finds the URLs at which other machines reach a cluster's API. */
public final class ServerUrls {
  private static final ObjectKey KUBERNETES = new ObjectKey("default", "kubernetes");

  private ServerUrls() {}

  /**
   * Returns the virtual address, if there is one, and the advertised addresses of all servers. If none of these
   * answers, as with a server that listens on loopback only, returns the URL of the kubeconfig.
   */
  public static List<String> find(ApiClient client, Kubeconfig config) throws InterruptedException {
    var urls = new ArrayList<String>();
    var subset = client.find(Endpoints.TYPE, KUBERNETES).flatMap(endpoints -> endpoints.subsets().stream().findFirst())
        .orElse(EndpointSubset.ABSENT);
    int port = subset.ports().isEmpty() ? 0 : subset.ports().getFirst().port();
    subset.addresses().forEach(each -> urls.add(url(each.ip(), port)));
    if (urls.isEmpty() || !(urls.contains(config.server()) || anyResponds(urls, config))) {
      return List.of(config.server());
    }
    virtualAddress(client).ifPresent(address -> urls.addFirst(url(address, port)));
    return urls;
  }

  /** Whether only this machine reaches the URL. */
  public static boolean isLoopback(String url) {
    return String.valueOf(URI.create(url).getHost()).matches("localhost|127\\.[0-9.]+|\\[::1]");
  }

  private static Optional<String> virtualAddress(ApiClient client) {
    try {
      return Optional.ofNullable(client.read(DiscoveredCluster.SETTINGS_PATH).get("api-virtual-address"))
          .map(JsonNode::asText).filter(address -> !address.isEmpty());
    } catch (Refusal unpublished) {
      return Optional.empty();
    }
  }

  private static boolean anyResponds(List<String> urls, Kubeconfig config) throws InterruptedException {
    try (var threads = Threads.executor("server probe")) {
      return threads.invokeAny(urls.stream().<Callable<Boolean>>map(url -> () -> {
        try (var transport = new HttpsTransport(new Kubeconfig(url, config.tls(), config.token()), "keelson")) {
          return new RestClient(transport).read("/version").has("gitVersion");
        }
      }).toList());
    } catch (ExecutionException none) {
      return false;
    }
  }

  private static String url(String address, int port) {
    return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
  }
}
