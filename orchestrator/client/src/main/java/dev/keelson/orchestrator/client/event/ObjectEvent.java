package dev.keelson.orchestrator.client.event;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;

/**
 * An event about one object.
 *
 * @param part the field path, such as {@code spec.containers{web}}; empty for the whole object
 */
record ObjectEvent(Subject about, String part, EventType type, String reason, String message, Instant at) {
  /** Events about cluster-scoped objects are kept in this namespace. */
  private static final String CLUSTER_NAMESPACE = "default";

  /** The object, as an ObjectReference names it. */
  record Subject(
      String apiVersion, String kind, String namespace, String name, String uid, String resourceVersion) {
    static Subject of(ApiObject object) {
      return new Subject(object.apiVersion(), object.kind(), object.namespace(), object.name(), object.uid(),
          object.metadata().resourceVersion());
    }

    Subject withoutVersion() {
      return new Subject(apiVersion, kind, namespace, name, uid, "");
    }
  }

  String namespace() {
    return about.namespace().isEmpty() ? CLUSTER_NAMESPACE : about.namespace();
  }

  /** Builds the Event. Its name contains the timestamp, as in client-go. */
  Event event(EventSource source, String text) {
    var time = Times.seconds(at);
    var event = Event.empty();
    long nanos = at.getEpochSecond() * 1_000_000_000L + at.getNano();
    event.editMetadata().setName(about.name() + "." + Long.toHexString(nanos)).setNamespace(namespace());
    var object = event.editInvolvedObject().setKind(about.kind()).setNamespace(about.namespace())
        .setName(about.name()).setUid(about.uid()).setApiVersion(about.apiVersion())
        .setResourceVersion(about.resourceVersion());
    if (!part.isEmpty()) {
      object.setFieldPath(part);
    }
    event.setReason(reason).setMessage(text);
    var from = event.editSource().setComponent(source.component());
    if (!source.host().isEmpty()) {
      from.setHost(source.host());
    }
    return event.setFirstTimestampText(time).setLastTimestampText(time).setCount(1).setType(type.text())
        .setReportingComponent(source.component()).setReportingInstance(source.host());
  }
}
