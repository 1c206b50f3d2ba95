package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;

/** The users for programs within the server's process, with the names that the default roles use. */
public record LocalAccounts(ApiServer server) implements Controllers.Accounts {
  private static final String AUTHENTICATED = "system:authenticated";

  @Override
  public ApiClient program() {
    return server.client(new User("system:kube-controller-manager", "", List.of(AUTHENTICATED), Map.of()));
  }

  public ApiClient scheduler() {
    return server.client(new User("system:kube-scheduler", "", List.of(AUTHENTICATED), Map.of()));
  }

  @Override
  public ApiClient account(String name) {
    var groups = List.of("system:serviceaccounts", "system:serviceaccounts:kube-system", AUTHENTICATED);
    return server.client(new User("system:serviceaccount:kube-system:" + name, "", groups, Map.of()));
  }
}
