package dev.keelson.orchestrator.operations.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Starts, shows and cancels an upgrade, and gives agents their orders. Requests run on virtual threads. */
public final class UpgradeRoutes {
  /** POST takes an {@link UpgradeRequest}. The response is an {@link Upgrade}; to a GET, {@code {}} if none exists. */
  public static final String PATH = "/keelson/v1/upgrade";
  public static final String CANCEL = PATH + "/cancel";

  private static final String ANNOTATION = "keelson.dev/upgrade";

  private final StoredUpgrade stored;
  private final Function<UpgradeRequest, Upgrade> planner;
  private final Access access;
  private final UpgradeEvents events;

  UpgradeRoutes(StoredUpgrade stored, Function<UpgradeRequest, Upgrade> planner, Access access, UpgradeEvents events) {
    this.stored = stored;
    this.planner = planner;
    this.access = access;
    this.events = events;
  }

  void addTo(ProgramRoutes routes) {
    routes.add("GET", PATH, call -> reply(call, stored.read().<Object>map(plan -> plan).orElse(Map.of())))
        .add("POST", PATH, this::start).add("POST", CANCEL, this::cancel)
        .addSelfAuthorizing("GET", UpgradeOrder.PATH, this::serveOrder);
  }

  /** Decodes the plan from a response, on the client's side. */
  public static Optional<Upgrade> decode(JsonNode response) {
    return response.isEmpty() ? Optional.empty() : Optional.of(Records.decode(Records.encode(response), Upgrade.class)
        .orElseThrow(() -> new UserError("cannot read the plan: use the same version of keelson as the server")));
  }

  private void start(ApiCall call) {
    requireAdministrator(call.user());
    var request = Records.decode(call.http().body(), UpgradeRequest.class)
        .filter(given -> given.id().matches("\\w{1,64}") && given.rollback() == given.packages().isEmpty())
        .orElseThrow(() -> Refusals.badRequest("the request is malformed: use the server's version of keelson"));
    try {
      var plan = stored.read().filter(last -> last.id().equals(request.id())).orElseGet(() -> planner.apply(request));
      AuditContext.current().annotate(ANNOTATION,
          (request.dryRun() ? "plan " : "start ") + UpgradeEvents.describe(plan));
      if (!request.dryRun()) {
        stored.updateIf(last -> {
          if (last.isPresent() && last.get().id().equals(plan.id())) {
            return Optional.empty();
          }
          UpgradePlanner.requireIdle(last);
          return Optional.of(plan);
        }).ifPresent(started -> events.started(started, call.user()));
      }
      reply(call, plan);
    } catch (UserError refused) {
      throw Refusals.badRequest(Step.printable(String.valueOf(refused.getMessage())));
    }
  }

  private void cancel(ApiCall call) {
    requireAdministrator(call.user());
    var plan = stored.updateIf(last -> last.filter(known -> known.phase() != Phase.COMPLETE).map(Upgrade::cancel))
        .orElseThrow(() -> Refusals.badRequest("there is no upgrade to cancel"));
    AuditContext.current().annotate(ANNOTATION, "cancel " + plan.title());
    events.cancelled(plan, call.user());
    reply(call, plan);
  }

  /** Requires all permissions on all resources, not only on this URL, because a package runs as root everywhere. */
  private void requireAdministrator(User user) {
    if (!access.allows(Attributes.ofResource(user, "*", "*", "*", "", ""))) {
      throw new Refusal(Reason.FORBIDDEN, "an upgrade needs all permissions of the role cluster-admin, which user \""
          + user.name() + "\" lacks");
    }
  }

  private void serveOrder(ApiCall call) {
    var user = call.user();
    if (!user.isIn(Names.NODES) || !user.name().startsWith(Names.NODE_PREFIX)) {
      throw new Refusal(Reason.FORBIDDEN, "only a node can read its order");
    }
    var machine = Machine.node(user.name().substring(Names.NODE_PREFIX.length()));
    reply(call, stored.read().flatMap(plan -> plan.orderFor(machine::equals))
        .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no order for node " + machine.name())));
  }

  private static void reply(ApiCall call, Object record) {
    call.replyBytes(200, "application/json", Records.encode(record));
  }
}
