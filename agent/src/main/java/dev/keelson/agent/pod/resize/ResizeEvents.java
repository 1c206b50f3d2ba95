package dev.keelson.agent.pod.resize;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.Action;

/** The events of a resize, with kubelet's reasons and messages. */
public final class ResizeEvents {
  private ResizeEvents() {}

  public static Action started(ObjectNode pod, long generation) {
    return event("ResizeStarted", "started", pod, generation, "");
  }

  public static Action completed(ObjectNode pod, long generation) {
    return event("ResizeCompleted", "completed", pod, generation, "");
  }

  public static Action failed(ObjectNode pod, long generation, String error) {
    return event("ResizeError", "error", pod, generation, error);
  }

  public static Action pending(ObjectNode pod, long generation, PendingResize pending) {
    return event("Resize" + pending.reason(), pending.reason(), pod, generation, pending.message());
  }

  private static Action event(String reason, String state, ObjectNode pod, long generation, String error) {
    var summary = JsonNodeFactory.instance.objectNode();
    var size = PodSize.of(pod);
    if (!size.pod().isEmpty()) {
      summary.set("resources", size.pod());
    }
    for (var list : PodSize.LISTS) {
      for (var container : pod.path("spec").path(list)) {
        var name = container.path("name").asText();
        summary.withArrayProperty(list).addObject().put("name", name).set("resources", size.container(name));
      }
    }
    summary.put("generation", generation);
    if (!error.isEmpty()) {
      summary.put("error", error);
    }
    return new Action.RecordEvent(!error.isEmpty(), reason, "Pod resize " + state + ": " + summary, "");
  }
}
