package dev.keelson.setup.remove;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Removes a member from the store, and its address from the endpoints of the service {@code kubernetes}. */
record MemberRemoval(Servers servers, ClusterMember member) {
  /** A member refuses while its connections are younger than five seconds, and during an election. */
  private static final int ATTEMPTS = 30;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final ObjectKey SERVICE = new ObjectKey("default", "kubernetes");

  void run() throws InterruptedException {
    var attempts = Wait.forever().every(RETRY_DELAY).start();
    while (!tryRemove(attempts.failures() + 1 == ATTEMPTS)) {
      attempts.awaitNext();
    }
  }

  private boolean tryRemove(boolean isLastAttempt) throws InterruptedException {
    // The state is read again each time: a drain takes a while, and another member may have failed meanwhile.
    var view = Removal.viewWithQuorum(servers, member.id());
    if (view.members().stream().noneMatch(each -> each.id().equals(member.id()))) {
      removeFromEndpoints(view);
      return true;
    }
    new Machine(Optional.empty(), Optional.of(member)).checkQuorum(view.members());
    try {
      delete(view, MemberRoutes.MEMBERS + member.id());
      removeFromEndpoints(view);
      return true;
    } catch (Unreachable failed) {
      if (isLastAttempt) {
        throw new UserError("failed to remove the member " + member.name() + " (" + failed.getMessage()
            + "); see \"keelson status\", and run the command again", failed);
      }
      return false;
    }
  }

  private void delete(ServerView view, String path) {
    var response = servers.transport(view.url()).send(new Transport.Request("DELETE", path, "", new byte[0]));
    if (response.status() != 200) {
      String message;
      try {
        message = Status.of(new ObjectMapper().readTree(response.body())).message();
      } catch (IOException noStatus) {
        message = "status " + response.status();
      }
      if (response.status() < 500 && response.status() != 429) {
        throw new UserError("the server refuses to remove the member " + member.name() + ": " + message);
      }
      throw new Unreachable(message, new IOException(path));
    }
  }

  /** Removes the address from the endpoints at once. The servers would drop it by themselves within half a minute. */
  private void removeFromEndpoints(ServerView view) {
    var address = member.address();
    if (view.self().equals(member.id()) || IpSyntax.parse(address).isEmpty()
        || view.members().stream().anyMatch(each -> !each.id().equals(member.id()) && each.address().equals(address))) {
      return;
    }
    var client = servers.client(view.url());
    try {
      delete(view, MemberRoutes.ADDRESSES + address);
      change(client, Endpoints.TYPE, endpoints -> endpoints.subsets().forEach(subset ->
          subset.addresses().removeIf(each -> each.ip().equals(address))));
      change(client, EndpointSlice.TYPE, slice ->
          slice.endpoints().removeIf(each -> each.addresses().indexOf(address) == 0));
    } catch (Refusal | Unreachable ignored) {
      // A server has written them at the same time, or an election is under way.
    }
  }

  private static <T extends ApiObject> void change(ApiClient client, ObjectType<T> type, Consumer<T> edit) {
    client.find(type, SERVICE).ifPresent(object -> {
      edit.accept(object);
      client.update(type, object);
    });
  }
}
