package dev.keelson.orchestrator.rules.config;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.EventField;
import dev.keelson.orchestrator.rules.fields.core.v1.EventSeriesField;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Validates events. Errors name the fields of the core group, in which events of both API groups are stored. */
final class Events {
  private static final int REASON_BYTES_MAX = 128;
  private static final int NOTE_BYTES_MAX = 1024;

  private Events() {}

  static void check(EventField event) {
    check(event, event.reportingComponent());
  }

  /** Events about objects without a namespace belong in default, and those with an eventTime also in kube-system. */
  private static void check(EventField event, FieldValue controller) {
    var namespace = event.metadata().namespace().text();
    var objectNamespace = event.involvedObject().namespace();
    boolean timed = event.eventTime().present();
    boolean clusterWide = namespace.isEmpty() || namespace.equals("default")
        || (timed && namespace.equals("kube-system"));
    if (objectNamespace.blank() ? !clusterWide : !timed && !objectNamespace.is(namespace)) {
      objectNamespace.invalid("does not match event.namespace");
    }
    if (timed) {
      Values.requiredText(controller);
      Values.qualifiedName(controller);
      for (var field : List.of(event.reportingInstance(), event.action(), event.reason())) {
        Values.requiredText(field);
        atMost(field, REASON_BYTES_MAX);
      }
      atMost(event.message(), NOTE_BYTES_MAX);
    }
  }

  static void validateEventsApi(EventField event) {
    check(event, reportingController(event));
    series(event.series());
    if (!event.eventTime().present()) {
      event.eventTime().required("");
    }
    var type = event.type();
    if (!type.is("Normal") && !type.is("Warning")) {
      type.invalid("", "has invalid value: " + type.text());
    }
    for (var field : List.of(event.firstTimestamp(), event.lastTimestamp(), event.count(), event.source())) {
      if (!field.blank()) {
        field.invalid("", "needs to be unset");
      }
    }
  }

  /** Returns {@code reportingComponent} under its events.k8s.io name, which errors use for this field only. */
  private static FieldValue reportingController(EventField event) {
    return event.pseudoField("reportingController").with(event.reportingComponent().node());
  }

  private static void series(EventSeriesField series) {
    if (series.present() && series.count().number() < 2) {
      series.count().invalid("", "should be at least 2");
    }
    if (series.present() && !series.lastObservedTime().present()) {
      series.lastObservedTime().required("");
    }
  }

  private static void atMost(FieldValue text, int bytesMax) {
    if (text.text().getBytes(StandardCharsets.UTF_8).length > bytesMax) {
      text.invalid("", "can have at most " + bytesMax + " characters");
    }
  }

  static void validateEventsApiUpdate(EventField event, EventField old) {
    check(event, reportingController(event));
    series(event.series());
    Values.unchangedFields(old, event.involvedObject(), event.reason(), event.message(), event.source(),
        event.firstTimestamp(), event.lastTimestamp(), event.count(), event.type(), event.eventTime(), event.action(),
        event.related(), event.reportingInstance());
    Values.unchanged(reportingController(event), old.reportingComponent());
  }
}
