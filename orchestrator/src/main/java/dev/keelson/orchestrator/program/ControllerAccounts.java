package dev.keelson.orchestrator.program;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.MeteredTransport;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.account.Account;
import dev.keelson.orchestrator.client.account.AccountTransport;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.metrics.ClientMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.program.controllers.Controllers;
import dev.keelson.serving.lifecycle.Closer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Gives each controller of {@code keelson controllers} a client with its own service account. Thread-safe. */
final class ControllerAccounts implements Controllers.Accounts, AutoCloseable {
  private static final String PROGRAM = "kube-controller-manager";

  private final List<Path> kubeconfigs;
  private final LearnedServers servers;
  private final Transport own;
  private final ClientMetrics metrics;
  private final Map<String, ApiClient> clients = new ConcurrentHashMap<>();
  private final Closer transports = new Closer();

  /** @param own acts as the user of the kubeconfigs, who may create accounts and their tokens */
  ControllerAccounts(List<Path> kubeconfigs, LearnedServers servers, Transport own, ClientMetrics metrics) {
    this.kubeconfigs = List.copyOf(kubeconfigs);
    this.servers = servers;
    this.own = own;
    this.metrics = metrics;
  }

  @Override
  public ApiClient program() {
    return client(own);
  }

  private ApiClient client(Transport transport) {
    return new RestClient(new MeteredTransport(transport, metrics, SystemTime.CLOCK));
  }

  @Override
  public ApiClient account(String name) {
    return clients.computeIfAbsent(name, _ -> {
      var account = new Account(new ObjectKey("kube-system", name), PROGRAM, true);
      return client(transports.add(new AccountTransport(kubeconfigs, servers, own, account, SystemTime.CLOCK)));
    });
  }

  @Override
  public void close() {
    transports.close();
  }
}
