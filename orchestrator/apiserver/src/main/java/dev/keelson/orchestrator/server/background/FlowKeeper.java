package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchemaCondition;
import dev.keelson.serving.lifecycle.Closer;
import java.time.InstantSource;

/** Reports in each FlowSchema whether its priority level exists. The workers that watch both kinds call it. */
public final class FlowKeeper {
  public static final String GROUP = "flowcontrol.apiserver.k8s.io";
  public static final String SCHEMAS = "flowschemas";
  public static final String LEVELS = "prioritylevelconfigurations";

  private static final String DANGLING = "Dangling";

  private final ServedVersion schemas;
  private final Lookup lookup;
  private final InstantSource clock;

  private FlowKeeper(ServedVersion schemas, Lookup lookup, InstantSource clock) {
    this.schemas = schemas;
    this.lookup = lookup;
    this.clock = clock;
  }

  /** Watches schemas and levels until {@code parts} is closed. */
  public static void start(ResourceCatalog catalog, Lookup lookup, InstantSource clock, Closer parts) {
    var keeper = new FlowKeeper(catalog.stored(GROUP, SCHEMAS).orElseThrow(), lookup, clock);
    parts.add(Follower.of(catalog, GROUP, SCHEMAS, Observer.of(FlowSchema::of, keeper::check, _ -> { })));
    parts.add(Follower.of(catalog, GROUP, LEVELS, Observer.of(keeper::checkUsersOf, keeper::checkUsersOf)));
  }

  private void checkUsersOf(ObjectNode level) {
    lookup.list(FlowSchema.TYPE, "").stream()
        .filter(schema -> level(schema).equals(Metadata.name(level))).forEach(this::check);
  }

  private static String level(FlowSchema schema) {
    return schema.spec().priorityLevelConfiguration().name();
  }

  /** Updates the condition Dangling. After a conflict, the next watch event triggers a retry. */
  private void check(FlowSchema schema) {
    boolean found = lookup.read(GROUP, LEVELS, "", level(schema)).isPresent();
    var message = "This FlowSchema references the PriorityLevelConfiguration object named \"" + level(schema)
        + (found ? "\" and it exists" : "\" but there is no such object");
    var conditions = schema.status().conditions();
    if (conditions.stream().anyMatch(each -> isDangling(each) && each.message().equals(message))) {
      return;
    }
    var annotated = schema.copy();
    var updated = annotated.editStatus().editConditions();
    updated.removeIf(FlowKeeper::isDangling);
    updated.addFirst(FlowSchemaCondition.empty().setType(DANGLING).setStatus(found ? "False" : "True")
        .setLastTransitionTime(clock.instant()).setReason(found ? "Found" : "NotFound").setMessage(message));
    var _ = schemas.objects().replace(annotated.tree(), schema.tree());
  }

  private static boolean isDangling(FlowSchemaCondition condition) {
    return condition.type().equals(DANGLING);
  }
}
