package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.flow.FlowSchemas;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates flow schemas, and reports in each whether its priority level exists. */
public record FlowKeeper(FlowSchemas flows, Served schemas, Lookup lookup, InstantSource clock) implements Observer {
  public static final String GROUP = "flowcontrol.apiserver.k8s.io";
  public static final String SCHEMAS = "flowschemas";
  public static final String LEVELS = "prioritylevelconfigurations";

  private static final Logger LOG = LoggerFactory.getLogger(FlowKeeper.class);

  @Override
  public void put(ObjectNode schema) {
    flows.put(schema);
    var level = schema.path("spec").path("priorityLevelConfiguration").path("name").asText();
    boolean found = lookup.read(GROUP, LEVELS, "", level).isPresent();
    var there = schema.path("status").path("conditions").path(0).path("status").asText();
    if (!there.equals(found ? "False" : "True")) {
      note(schema, level, found);
    }
  }

  /** If the schema has been changed meanwhile, the change will arrive, and this is tried again. */
  private void note(ObjectNode schema, String level, boolean found) {
    var noted = schema.deepCopy();
    noted.withObjectProperty("status").putArray("conditions").addObject()
        .put("type", "Dangling").put("status", found ? "False" : "True")
        .put("lastTransitionTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString())
        .put("reason", found ? "Found" : "NotFound")
        .put("message", "This FlowSchema references the PriorityLevelConfiguration object named \"" + level
            + (found ? "\" and it exists" : "\" but there is no such object"));
    try {
      var _ = schemas.objects().replace(noted, schema);
    } catch (RuntimeException failed) {
      LOG.warn("Failed to update the status of FlowSchema {}; will retry when it changes",
          Metadata.name(schema), failed);
    }
  }

  @Override
  public void remove(ObjectNode schema) {
    flows.remove(schema);
  }
}
