package dev.keelson.orchestrator.program.store;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.browse.ConsoleUser;
import dev.keelson.api.etcd.browse.StoreRoutes;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.serving.metrics.Registry;
import java.util.List;

/** Passes requests that the API server has authorized as non-resource URLs to the member. */
public final class StoreEndpoints {
  /**
   * While etcd's authentication is enabled, requests have the permissions of this etcd user. An administrator of
   * Kubernetes is not etcd's root, so etcd's root decides what the console may see.
   */
  static final String ETCD_USER = "keelson-console";

  private StoreEndpoints() {}

  public static void addTo(ProgramRoutes routes, RunningMember member) {
    routes.add("POST", StoreRoutes.PREFIX, call -> forward(call, member.routes()));
    // The member's own port is on loopback and has no authentication, so Prometheus cannot use it.
    routes.add("GET", StoreRoutes.PREFIX + "metrics",
        call -> call.replyBytes(200, Registry.CONTENT_TYPE, member.metrics().join()));
  }

  private static void forward(ApiCall call, StoreRoutes store) {
    var audit = AuditContext.current();
    if (audit.records(AuditLevel.METADATA)) {
      RequestTargets.of(call.http().body()).filter(targets -> !targets.equals("{}"))
          .ifPresent(targets -> audit.annotate(RequestTargets.ANNOTATION, targets));
    }
    var response = new PendingResponse(call);
    store.handle(call.http(), new ConsoleUser(call.user().name(), ETCD_USER, List.of()), response);
    response.await();
  }
}
