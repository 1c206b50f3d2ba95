package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Aggregation;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates aggregated cluster roles. This is not a controller, because until it has run, only system:masters can do
 * anything. Only the worker that watches ClusterRoles calls it.
 */
public final class RoleAggregation implements Observer {
  private static final Logger LOG = LoggerFactory.getLogger(RoleAggregation.class);

  private final ServedVersion clusterRoles;
  private final Map<String, ClusterRole> roles = new HashMap<>();
  private boolean knowsAll;

  public RoleAggregation(ServedVersion clusterRoles) {
    this.clusterRoles = clusterRoles;
  }

  @Override
  public void put(ObjectNode role) {
    roles.put(Metadata.name(role), ClusterRole.of(role));
    aggregate();
  }

  @Override
  public void remove(ObjectNode role) {
    roles.remove(Metadata.name(role));
    aggregate();
  }

  @Override
  public void listed() {
    knowsAll = true;
    aggregate();
  }

  /** Waits for the first full list: aggregating only some roles would revoke permissions until the others arrive. */
  private void aggregate() {
    if (knowsAll) {
      roles.values().stream().filter(ClusterRole::hasAggregationRule).toList().forEach(this::write);
    }
  }

  /** After a conflict, the next watch event triggers a retry. */
  private void write(ClusterRole role) {
    var rules = Aggregation.rules(role, roles.values());
    if (role.hasRules() && rules.equals(role.rules())) {
      return;
    }
    try {
      clusterRoles.objects().replace(role.copy().setRules(rules).tree(), role.tree())
          .ifPresent(stored -> roles.put(role.name(), ClusterRole.of(stored)));
    } catch (RuntimeException failed) {
      LOG.warn("Failed to aggregate ClusterRole {}; will retry when it changes", role.name(), failed);
    }
  }
}
