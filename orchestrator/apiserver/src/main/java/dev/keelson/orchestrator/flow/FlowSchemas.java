package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.user.User;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Classifies a request by the matching FlowSchema of lowest precedence. Watches update it; any thread may read. */
public final class FlowSchemas {
  /** No schema may precede that of the administrators, or they could be locked out. */
  private static final Comparator<FlowMatcher> ORDER =
      Comparator.<FlowMatcher, Boolean>comparing(schema -> !schema.name().equals(Flow.EXEMPT))
          .thenComparingInt(FlowMatcher::precedence).thenComparing(FlowMatcher::name);

  private final Map<String, FlowMatcher> schemas = new ConcurrentHashMap<>();
  private final Map<String, String> levels = new ConcurrentHashMap<>();
  private final AtomicReference<List<FlowMatcher>> ordered = new AtomicReference<>(List.of());

  public void put(FlowSchema schema) {
    schemas.put(schema.name(), FlowMatcher.of(schema));
    order();
  }

  /** Mandatory schemas and levels stay in effect until their objects are created again. */
  public void remove(FlowSchema schema) {
    if (!isMandatory(schema.name())) {
      schemas.remove(schema.name());
      order();
    }
  }

  public static boolean isMandatory(String name) {
    return name.equals(Flow.EXEMPT) || name.equals(Flow.CATCH_ALL);
  }

  private void order() {
    ordered.set(schemas.values().stream().sorted(ORDER).toList());
  }

  public void putLevel(PriorityLevelConfiguration level) {
    levels.put(level.name(), level.uid());
  }

  public void removeLevel(PriorityLevelConfiguration level) {
    if (!isMandatory(level.name())) {
      levels.remove(level.name());
    }
  }

  /** Classifies a request. Skips schemas whose level does not exist. */
  public Flow classify(User user, RequestInfo request) {
    for (var schema : ordered.get()) {
      var level = levels.get(schema.level());
      if (level != null && schema.matches(user, request)) {
        return schema.flow(user, request, level);
      }
    }
    // For a user who is in neither system:authenticated nor system:unauthenticated.
    return new Flow(Flow.CATCH_ALL, Flow.CATCH_ALL, user.name(), Flow.NONE.schemaUid(), Flow.NONE.levelUid());
  }
}
